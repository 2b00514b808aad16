commands:
  plan --workspace=x --bundle=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --bundle=x -b x
    --allow-unsigned --discard-edits --markdown --shell --json --lang=x
  apply --workspace=x --bundle=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --bundle=x -b x
    --allow-unsigned --discard-edits --verify-after=x --until=x --json --lang=x
  status --workspace=x: --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --metrics=x --json --lang=x
  list: --json --lang=x
  diagnose --workspace=x: --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --json --lang=x
  logs --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --node=x --container=x -c x
    --previous -p --follow --tail=x --json --lang=x
  adopt: >-
    --workspace=x -w x --user=x --login=password --become=sudo --file=x -f x --to=x --schedule-backup=x --retention=x --release
    --passphrase=x --secrets=x --timeout-factor=x --yes -y --json --lang=x
  repair --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --bundle=x -b x
    --allow-unsigned --node=x --discard-edits --dry-run --json --lang=x
  node remove x --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --gone --lose-pods
    --skip-backup --dry-run --json --lang=x
  move --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --prefix=x --vip=x
    --endpoint=x --keep-old-endpoint --bundle=x -b x --allow-unsigned --skip-drain --lose-pods --skip-backup --skip-unreachable
    --discard-edits --dry-run --json --lang=x
  node drain x --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --lose-pods --dry-run --json
    --lang=x
  upgrade --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --bundle=x -b x
    --allow-unsigned --stage --unstage --dry-run --markdown --until=x --batch=x --service=x --skip-drain --lose-pods
    --discard-edits --allow-unmanaged --skip-backup --json --lang=x
  restore x --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --confirm=x --skip-backup
    --bundle=x -b x --allow-unsigned --dry-run --json --lang=x
  backup list --workspace=x: --file=x -f x --workspace=x -w x --json --lang=x
  backup delete x --workspace=x: --file=x -f x --workspace=x -w x --yes -y --json --lang=x
  certs extend-ca --workspace=x: --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --dry-run --json --lang=x
  certs rotate-ca --workspace=x: >-
    --file=x -f x --workspace=x -w x --passphrase=x --secrets=x --local=x --timeout-factor=x --yes -y --allow-unmanaged --dry-run
    --json --lang=x

json:
  ports: >-
    type=ports connections connections[].from connections[].to connections[].protocol=tcp|udp|vrrp|ipip connections[].port
    connections[].why ipv6Connections? ipv6Connections[].from ipv6Connections[].to ipv6Connections[].protocol=tcp|udp|icmpv6
    ipv6Connections[].port ipv6Connections[].why ipv6Undetected?
  status: >-
    at state state<absent> state<begun> state<begun>.founded state<standing> state<degraded> state<degraded>.away
    state<degraded>.away[].host state<degraded>.away[].how=unreached|emptied|no-node|not-ready|api-silent|etcd-away
    state<locked-out> state<locked-out>.said state<silent> state<silent>.said state<split> state<split>.said state<foreign>
    state<foreign>.said condition? condition<shut-down> condition<shut-down>.at condition<upgrade-paused>
    condition<upgrade-paused>.bundle condition<upgrade-paused>.services condition<replacement-unfinished>
    condition<replacement-unfinished>.nodes condition<deleted> health? health.verdict=healthy|at-risk|failing|unknown
    health.works=yes|no|unknown health.masters health.masters[].host health.masters[].survives=yes|no|unknown
    health.masters[].lacks health.tolerates health.reboots health.reboots[].host health.reboots[].comesBack=yes|no|unknown
    health.findings health.findings[].question=works|redundancy|reboot|upkeep
    health.findings[].severity=critical|warning|unknown|advice health.findings[].repair?=automatic|discard-edits
    health.findings[].problem health.findings[].cause health.findings[].consequence health.findings[].cure hosts hosts[].name
    hosts[].address hosts[].nodeAddress? hosts[].nodeAddressV6? hosts[].reached hosts[].belongs=here|elsewhere|nowhere|unknown
    hosts[].hostname? hosts[].roles? hosts[].usage? hosts[].usage.cpus hosts[].usage.load hosts[].usage.memory
    hosts[].usage.memory.free hosts[].usage.memory.size hosts[].usage.disk? hosts[].usage.disk.free hosts[].usage.disk.size
    hosts[].ofThisCluster nodes nodes[].name nodes[].uid nodes[].ready nodes[].address nodes[].version nodes[].cordoned?=true etcd
    etcd[].host etcd[].state=healthy|unhealthy|joining etcd[].leads etcd[].version etcd[].revision etcd[].dbSize
    etcd[].dbSizeInUse? etcd[].quota? etcd[].alarms? etcd[].endpoint etcd[].healthy etcd[].state=silent|unknown|unstarted
    apiServers apiServers[].host apiServers[].state=answers|refuses|silent|unknown vip? vip.address vip.holders directors?
    directors[].host directors[].address directors[].state=running|stopped|unknown directors[].pool problems skipped backups
    backups[].name backups[].at backups[].former scheduled? scheduled.latest? scheduled.latest.host scheduled.latest.at
    scheduled.overdue scheduled.unknown? etcdDisks etcdDisks[].host etcdDisks[].free etcdDisks[].size expires? expires.certificate
    expires.host? expires.from expires.until type=status vipHolders warnings
  clusters: >-
    type=clusters clusters clusters[].name clusters[].workspace clusters[].practice clusters[].deployed clusters[].adopted?
    clusters[].adopted.at? clusters[].adopted.verdict?=healthy|at-risk|failing|unknown clusters[].condition? clusters[].health?
    clusters[].health.at clusters[].health.verdict=healthy|at-risk|failing|unknown clusters[].health.nodes?
    clusters[].health.nodes.ready clusters[].health.nodes.all clusters[].health.version? clusters[].health.backedUp?
    clusters[].health.expires? clusters[].health.isBeforeRun clusters[].health.supportEnds?
  failures: >-
    at counts counts.allPods counts.pods counts.claims counts.warnings pods pods[].namespace pods[].name pods[].node?
    pods[].created? pods[].isReady pods[].status pods[].restarts pods[].evidence pods[].cause? claims claims[].namespace
    claims[].name claims[].status claims[].storageClass? claims[].size claims[].created? claims[].evidence claims[].cause?
    warnings warnings[].namespace warnings[].kind warnings[].name warnings[].at? warnings[].isWarning warnings[].reason
    warnings[].message warnings[].count type=failures
  log: type=log node line
  logs: type=logs node services containers containers[].namespace containers[].pod containers[].container
  backups: >-
    type=backups backups backups[].name backups[].at backups[].path backups[].size backups[].kubernetes backups[].nodes
    backups[].tested backups[].operation? backups[].former
  backup-deleted: type=backup-deleted name
  assessment: >-
    schema at cluster verdict=healthy|at-risk|failing|unknown works=yes|no|unknown redundancy=yes|no|unknown reboot=yes|no|unknown
    findings
    findings[].code=certificates-expired|api-down|endpoint-down|etcd-down|etcd-alarm|data-replaced|component-stopped|nodes-not-ready|pods-not-ready|host-unreachable|nodes-unknown|etcd-unknown|single-master|etcd-no-spare|etcd-single-server|endpoint-single|endpoint-unverified|dns-single-node|unit-disabled|swap-at-boot|certificates-expiring|authority-expiring|certificates-not-loaded|renewal-job-broken|no-backup|backup-overdue|etcd-nearly-full|disk-nearly-full|clock-skew|etcd-corrupting|kubernetes-unsupported|etcd-old|dockershim|authority-key-missing|renewal-job
    findings[].severity=critical|warning|unknown|advice findings[].hosts findings[].details installer kubernetes etcd
    etcd.topology=stacked|external etcd.members etcd.versions endpoint pki cni hosts hosts[].name hosts[].address hosts[].roles
    hosts[].state=ready|not-ready|unknown|unreachable hosts[].os hosts[].kernel hosts[].kubelet hosts[].runtime certificates
    certificates[].host certificates[].path certificates[].subject certificates[].notAfter
    certificates[].use=authority|component|other jobs jobs[].host jobs[].name jobs[].purpose=renewal|backup scan scan[].host
    scan[].id scan[].subject scan[].state=recommended|differs|unknown scan[].found scan[].wanted type=assessment
  adopted-backups: >-
    type=adopted-backups backups backups[].schema backups[].name backups[].authority backups[].host backups[].kubernetes
    backups[].etcd backups[].etcd.version backups[].etcd.revision backups[].etcd.members backups[].snapshot
    backups[].snapshot.digest backups[].snapshot.size
  care-plan: >-
    steps
    steps[].step=sign|replace-certificates|restart|await-ready|renew-others|sign-ca|replace-ca|publish-ca|snapshot|install-timer|test-timer|remove-timer|fetch-snapshot|prepare-restore|stop-control-plane|swap-data|start-control-plane|restart-kubelets|compact|defragment|disarm|cordon|drain|reboot|uncordon|await-workloads|create-namespace|inject-fault|remove-objects|remove-leftovers|forget
    steps[].hosts steps[].details notices impact impact.lost? impact.lost.en impact.lost.zh impact.kept impact.kept.en
    impact.kept.zh impact.interrupted? impact.interrupted.en impact.interrupted.zh impact.seconds impact.rollback?
    impact.rollback.en impact.rollback.zh impact.risk?=data-loss|outage|irreversible impact.node? type=care-plan
  care-step: >-
    step=sign|replace-certificates|restart|await-ready|renew-others|sign-ca|replace-ca|publish-ca|snapshot|install-timer|test-timer|remove-timer|fetch-snapshot|prepare-restore|stop-control-plane|swap-data|start-control-plane|restart-kubelets|compact|defragment|disarm|cordon|drain|reboot|uncordon|await-workloads|create-namespace|inject-fault|remove-objects|remove-leftovers|forget
    hosts details type=care-step
  care-measurement: >-
    summary summary.en summary.zh result
    result.fault=api-server|etcd-member|etcd-leader|keepalived|master-network|backend-network|worker-network|reboot|unplug
    result.host result.from result.isBalanced result.injectedAt result.healedAt result.recoveredAt? result.endedAt result.holders?
    result.probes result.probes[].probe result.probes[].sent result.probes[].failed result.probes[].outages
    result.probes[].outages[].from result.probes[].outages[].to result.probes[].budgetMs result.probes[].errors
    result.probes[].errors[].from result.probes[].errors[].to type=care-measurement

spec:
  cluster.yaml: >-
    apiVersion=barque/v1 kind=Cluster name? kubernetes kubernetes.version arch?=amd64|arm64 etcd? etcd.topology?=external|stacked
    etcd.extraSans? etcd.files?=standard|classic etcd.quota? endpoint endpoint<keepalived> endpoint<keepalived>.address
    endpoint<keepalived>.name? endpoint<keepalived>.port? endpoint<keepalived>.virtualRouterId?
    endpoint<keepalived>.balancer?=none|haproxy|nginx endpoint<external> endpoint<external>.address endpoint<external>.port?
    endpoint<lvs> endpoint<lvs>.address endpoint<lvs>.port? endpoint<lvs>.virtualRouterId? endpoint<node-local>
    endpoint<node-local>.address? endpoint<node-local>.port? directors? directors[].address directors[].port?
    directors[].nodeAddress? directors[].access? directors[].access.user? directors[].access.auth
    directors[].access.auth<password> directors[].access.auth<password>.secret directors[].access.auth<key>
    directors[].access.auth<key>.secret directors[].access.auth<key>.passphrase? directors[].access.auth<agent>
    directors[].access.auth<keyboard-interactive> directors[].access.auth<keyboard-interactive>.secret? directors[].access.become?
    directors[].access.become<none> directors[].access.become<sudo> directors[].access.become<sudo>.secret?
    directors[].access.become<su> directors[].access.become<su>.secret directors[].access.bastion?
    directors[].access.bastion.address directors[].access.bastion.port? directors[].access.bastion.user
    directors[].access.bastion.auth directors[].access.bastion.auth<password> directors[].access.bastion.auth<password>.secret
    directors[].access.bastion.auth<key> directors[].access.bastion.auth<key>.secret
    directors[].access.bastion.auth<key>.passphrase? directors[].access.bastion.auth<agent>
    directors[].access.bastion.auth<keyboard-interactive> directors[].access.bastion.auth<keyboard-interactive>.secret?
    directors[].access.bastion.login? directors[].access.bastion.via? directors[].access.bastion.via.address
    directors[].access.bastion.via.port? directors[].access.bastion.via.user directors[].access.bastion.via.auth
    directors[].access.bastion.via.auth<password> directors[].access.bastion.via.auth<password>.secret
    directors[].access.bastion.via.auth<key> directors[].access.bastion.via.auth<key>.secret
    directors[].access.bastion.via.auth<key>.passphrase? directors[].access.bastion.via.auth<agent>
    directors[].access.bastion.via.auth<keyboard-interactive> directors[].access.bastion.via.auth<keyboard-interactive>.secret?
    network? network.podSubnet? network.serviceSubnet? network.dualStack? network.podSubnetV6? network.serviceSubnetV6?
    network.nodePorts? network.dnsDomain? network.plugin? network.plugin<flannel> network.plugin<flannel>.backend?=vxlan|host-gw
    network.plugin<flannel>.port? network.plugin<calico> network.plugin<calico>.vxlan?=always|between-networks
    network.plugin<calico>.port? network.plugin<canal> network.plugin<canal>.port? network.plugin<manifest>
    network.plugin<manifest>.file network.plugin<manifest>.configuration network.plugin<manifest>.namespace?
    network.plugin<manifest>.ports? access access.user? access.auth access.auth<password> access.auth<password>.secret
    access.auth<key> access.auth<key>.secret access.auth<key>.passphrase? access.auth<agent> access.auth<keyboard-interactive>
    access.auth<keyboard-interactive>.secret? access.become? access.become<none> access.become<sudo> access.become<sudo>.secret?
    access.become<su> access.become<su>.secret access.bastion? access.bastion.address access.bastion.port? access.bastion.user
    access.bastion.auth access.bastion.auth<password> access.bastion.auth<password>.secret access.bastion.auth<key>
    access.bastion.auth<key>.secret access.bastion.auth<key>.passphrase? access.bastion.auth<agent>
    access.bastion.auth<keyboard-interactive> access.bastion.auth<keyboard-interactive>.secret? access.bastion.login?
    access.bastion.via? access.bastion.via.address access.bastion.via.port? access.bastion.via.user access.bastion.via.auth
    access.bastion.via.auth<password> access.bastion.via.auth<password>.secret access.bastion.via.auth<key>
    access.bastion.via.auth<key>.secret access.bastion.via.auth<key>.passphrase? access.bastion.via.auth<agent>
    access.bastion.via.auth<keyboard-interactive> access.bastion.via.auth<keyboard-interactive>.secret? nodes nodes[].name
    nodes[].address nodes[].port? nodes[].nodeAddress? nodes[].nodeAddressV6? nodes[].interface? nodes[].hostname? nodes[].roles
    nodes[].labels? nodes[].taints? nodes[].taints[].key nodes[].taints[].value?
    nodes[].taints[].effect=NoSchedule|PreferNoSchedule|NoExecute nodes[].access? nodes[].access.user? nodes[].access.auth
    nodes[].access.auth<password> nodes[].access.auth<password>.secret nodes[].access.auth<key> nodes[].access.auth<key>.secret
    nodes[].access.auth<key>.passphrase? nodes[].access.auth<agent> nodes[].access.auth<keyboard-interactive>
    nodes[].access.auth<keyboard-interactive>.secret? nodes[].access.become? nodes[].access.become<none>
    nodes[].access.become<sudo> nodes[].access.become<sudo>.secret? nodes[].access.become<su> nodes[].access.become<su>.secret
    nodes[].access.bastion? nodes[].access.bastion.address nodes[].access.bastion.port? nodes[].access.bastion.user
    nodes[].access.bastion.auth nodes[].access.bastion.auth<password> nodes[].access.bastion.auth<password>.secret
    nodes[].access.bastion.auth<key> nodes[].access.bastion.auth<key>.secret nodes[].access.bastion.auth<key>.passphrase?
    nodes[].access.bastion.auth<agent> nodes[].access.bastion.auth<keyboard-interactive>
    nodes[].access.bastion.auth<keyboard-interactive>.secret? nodes[].access.bastion.login? nodes[].access.bastion.via?
    nodes[].access.bastion.via.address nodes[].access.bastion.via.port? nodes[].access.bastion.via.user
    nodes[].access.bastion.via.auth nodes[].access.bastion.via.auth<password> nodes[].access.bastion.via.auth<password>.secret
    nodes[].access.bastion.via.auth<key> nodes[].access.bastion.via.auth<key>.secret
    nodes[].access.bastion.via.auth<key>.passphrase? nodes[].access.bastion.via.auth<agent>
    nodes[].access.bastion.via.auth<keyboard-interactive> nodes[].access.bastion.via.auth<keyboard-interactive>.secret?
    nodes[].storage? nodes[].storage.root? nodes[].storage.etcd? nodes[].storage.containerd? nodes[].storage.kubelet?
    nodes[].storage.logs? storage? storage.root? storage.etcd? storage.containerd? storage.kubelet? storage.logs? time?
    time<servers> time<servers>.servers time<first-master> time<host> registry? registry<cluster> registry<cluster>.port?
    registry<external> registry<external>.address registry<external>.port? registry<external>.project registry<external>.ca?
    registry<external>.plainHttp? registry<external>.login? registry<external>.login.user registry<external>.login.secret
    registry<external>.tokenHost? runtime? runtime<containerd> runtime<containerd>.classes? packages? hardening?=standard|strict
    apiServer? apiServer.extraSans? certificates? certificates.algorithm?=rsa-2048|rsa-3072|rsa-4096|ecdsa-p256|ecdsa-p384
    certificates.validity? certificates.validity.authorities? certificates.validity.leaves? certificates.autoRenew?
    certificates.parent? certificates.parent.certificate certificates.parent.secret certificates.parent.passphrase? backup?
    backup.interval?=1h|2h|3h|4h|6h|8h|12h|24h backup.retention? drill? drill.apiSeconds? drill.workloadSeconds? applications?
    applications[]<chart> applications[]<chart>.chart applications[]<chart>.release? applications[]<chart>.namespace?
    applications[]<chart>.values? applications[]<chart>.images? applications[]<chart>.pull? applications[]<gateway>
    applications[]<local-path> applications[]<local-path>.path? applications[]<local-path>.default? applications[]<manifest>
    applications[]<manifest>.file applications[]<manifest>.images? applications[]<manifest>.pull? applications[]<metallb>
    applications[]<metallb>.addresses applications[]<metrics-server> applications[]<metrics-server>.verifyKubelets?
    applications[]<monitoring> applications[]<monitoring>.storageClass? applications[]<monitoring>.gigabytes?
    applications[]<monitoring>.verifyKubelets? applications[]<nfs> applications[]<nfs>.export applications[]<nfs>.default?
    distribution?=auto|chain|direct firewall?=manage|leave selinux?=keep|permissive clones?=refuse|renew mutualTrust? merge?
    merge.containerd? merge.kubeadm? merge.kubeadm.init? merge.kubeadm.cluster? merge.kubeadm.join? merge.kubeadm.kubelet?
    merge.kubeadm.kubeProxy?

requests:
  backups.read: dir name
  backups.delete: dir name
  handOver.summary: dir language?=en|zh withoutReport? utcOffset?
  handOver.export: dir to? keys passphrase? utcOffset?
  handOver.document: dir to? template? language=en|zh utcOffset?
  diagnostics.failures: dir via
  diagnostics.pod: dir via namespace pod
  logs.containers: dir node
  logs.read: >-
    dir node source source.service=kubelet|containerd|etcd|kube-apiserver|kernel source.namespace source.pod source.container
    source.previous tail follow
  diagnostics.practise: dir isFailing
  terminal.command: dir node?
  terminal.open: dir node?
  certificates.caChange: dir
  operations.preview: >-
    dir order order<back-up> order<back-up>.name order<back-up>.fetch?=true order<defrag> order<defrag>.ordered order<drill>
    order<drill>.ordered order<drill>.faults? order<drill>.reboot? order<drill>.unplug? order<drill>.skipBackup?
    order<drill>.services? order<extend-ca> order<extend-ca>.requestedAt order<leave> order<leave>.nodes order<leave>.gone?
    order<leave>.successor? order<leave>.successor.bundle order<leave>.successor.accepted order<leave>.successor.accepted[].check
    order<leave>.successor.accepted[].code order<leave>.successor.accepted[].host? order<leave>.successor.accepted[].by
    order<leave>.successor.accepted[].reason order<leave>.successor.accepted[].customer? order<leave>.successor.accepted[].ticket?
    order<leave>.successor.accepted[].deadline? order<leave>.successor.accepted[].manifest? order<leave>.successor.allowUnsigned?
    order<leave>.successor.spec? order<leave>.losePods? order<leave>.skipBackup? order<node-maintenance>
    order<node-maintenance>.action=cordon|drain|uncordon order<node-maintenance>.nodes order<node-maintenance>.losePods?
    order<reboot> order<reboot>.ordered order<reboot>.nodes? order<reboot>.command? order<reboot>.skipDrain?
    order<reboot>.losePods? order<reboot>.services? order<reset> order<reset>.nodes? order<reset>.cluster?
    order<reset>.skipBackup? order<restore> order<restore>.backup order<restore>.ordered order<restore>.cluster
    order<restore>.skipBackup? order<rotate-ca> order<rotate-ca>.requestedAt
    order<rotate-ca>.phase=trust|switch|drop|switch-back|undo order<rotate-ca>.allowUnmanaged? order<shut-down>
    order<shut-down>.powerOff? order<stage-upgrade> order<stage-upgrade>.bundle order<stage-upgrade>.manifest?
    order<stage-upgrade>.accepted order<stage-upgrade>.accepted[].check order<stage-upgrade>.accepted[].code
    order<stage-upgrade>.accepted[].host? order<stage-upgrade>.accepted[].by order<stage-upgrade>.accepted[].reason
    order<stage-upgrade>.accepted[].customer? order<stage-upgrade>.accepted[].ticket? order<stage-upgrade>.accepted[].deadline?
    order<stage-upgrade>.accepted[].manifest? order<stage-upgrade>.skipDrain? order<stage-upgrade>.losePods?
    order<stage-upgrade>.services? order<stage-upgrade>.batch? order<stage-upgrade>.discardEdits?
    order<stage-upgrade>.allowUnmanaged? order<stage-upgrade>.skipBackup? order<start> order<unstage-upgrade> order<upgrade>
    order<upgrade>.bundle order<upgrade>.manifest? order<upgrade>.accepted order<upgrade>.accepted[].check
    order<upgrade>.accepted[].code order<upgrade>.accepted[].host? order<upgrade>.accepted[].by order<upgrade>.accepted[].reason
    order<upgrade>.accepted[].customer? order<upgrade>.accepted[].ticket? order<upgrade>.accepted[].deadline?
    order<upgrade>.accepted[].manifest? order<upgrade>.skipDrain? order<upgrade>.losePods? order<upgrade>.services?
    order<upgrade>.batch? order<upgrade>.discardEdits? order<upgrade>.allowUnmanaged? order<upgrade>.skipBackup?
  operations.begin: >-
    dir order order<back-up> order<back-up>.name order<back-up>.fetch?=true order<defrag> order<defrag>.ordered order<drill>
    order<drill>.ordered order<drill>.faults? order<drill>.reboot? order<drill>.unplug? order<drill>.skipBackup?
    order<drill>.services? order<extend-ca> order<extend-ca>.requestedAt order<leave> order<leave>.nodes order<leave>.gone?
    order<leave>.successor? order<leave>.successor.bundle order<leave>.successor.accepted order<leave>.successor.accepted[].check
    order<leave>.successor.accepted[].code order<leave>.successor.accepted[].host? order<leave>.successor.accepted[].by
    order<leave>.successor.accepted[].reason order<leave>.successor.accepted[].customer? order<leave>.successor.accepted[].ticket?
    order<leave>.successor.accepted[].deadline? order<leave>.successor.accepted[].manifest? order<leave>.successor.allowUnsigned?
    order<leave>.successor.spec? order<leave>.losePods? order<leave>.skipBackup? order<node-maintenance>
    order<node-maintenance>.action=cordon|drain|uncordon order<node-maintenance>.nodes order<node-maintenance>.losePods?
    order<reboot> order<reboot>.ordered order<reboot>.nodes? order<reboot>.command? order<reboot>.skipDrain?
    order<reboot>.losePods? order<reboot>.services? order<reset> order<reset>.nodes? order<reset>.cluster?
    order<reset>.skipBackup? order<restore> order<restore>.backup order<restore>.ordered order<restore>.cluster
    order<restore>.skipBackup? order<rotate-ca> order<rotate-ca>.requestedAt
    order<rotate-ca>.phase=trust|switch|drop|switch-back|undo order<rotate-ca>.allowUnmanaged? order<shut-down>
    order<shut-down>.powerOff? order<stage-upgrade> order<stage-upgrade>.bundle order<stage-upgrade>.manifest?
    order<stage-upgrade>.accepted order<stage-upgrade>.accepted[].check order<stage-upgrade>.accepted[].code
    order<stage-upgrade>.accepted[].host? order<stage-upgrade>.accepted[].by order<stage-upgrade>.accepted[].reason
    order<stage-upgrade>.accepted[].customer? order<stage-upgrade>.accepted[].ticket? order<stage-upgrade>.accepted[].deadline?
    order<stage-upgrade>.accepted[].manifest? order<stage-upgrade>.skipDrain? order<stage-upgrade>.losePods?
    order<stage-upgrade>.services? order<stage-upgrade>.batch? order<stage-upgrade>.discardEdits?
    order<stage-upgrade>.allowUnmanaged? order<stage-upgrade>.skipBackup? order<start> order<unstage-upgrade> order<upgrade>
    order<upgrade>.bundle order<upgrade>.manifest? order<upgrade>.accepted order<upgrade>.accepted[].check
    order<upgrade>.accepted[].code order<upgrade>.accepted[].host? order<upgrade>.accepted[].by order<upgrade>.accepted[].reason
    order<upgrade>.accepted[].customer? order<upgrade>.accepted[].ticket? order<upgrade>.accepted[].deadline?
    order<upgrade>.accepted[].manifest? order<upgrade>.skipDrain? order<upgrade>.losePods? order<upgrade>.services?
    order<upgrade>.batch? order<upgrade>.discardEdits? order<upgrade>.allowUnmanaged? order<upgrade>.skipBackup? until?
  operations.rollBack: backup cluster dir bundle
  repair.preview: dir discardEdits
  repair.begin: dir discardEdits
  move.preview: dir list vip endpointKind?=keepalived|external|lvs|node-local keepOldEndpoint? losePods? skipUnreachable discardEdits
  move.begin: >-
    dir request request<move> request<move>.ordered request<move>.strategy=all-at-once|catch-up request<move>.hosts
    request<move>.hosts[].name request<move>.hosts[].from request<move>.hosts[].from.address request<move>.hosts[].from.port
    request<move>.hosts[].from.nodeAddress request<move>.hosts[].to request<move>.hosts[].to.address request<move>.hosts[].to.port
    request<move>.hosts[].to.nodeAddress request<move>.hosts[].hostKeys request<move>.hosts[].hostKeys[].type
    request<move>.hosts[].hostKeys[].key request<move>.endpoint request<move>.endpoint.from request<move>.endpoint.to
    request<move>.skipUnreachable? request<move>.discardEdits? request<move-nodes> request<move-nodes>.ordered
    request<move-nodes>.hosts request<move-nodes>.hosts[].name request<move-nodes>.hosts[].from
    request<move-nodes>.hosts[].from.address request<move-nodes>.hosts[].from.port request<move-nodes>.hosts[].from.nodeAddress
    request<move-nodes>.hosts[].to request<move-nodes>.hosts[].to.address request<move-nodes>.hosts[].to.port
    request<move-nodes>.hosts[].to.nodeAddress request<move-nodes>.hosts[].hostKeys request<move-nodes>.hosts[].hostKeys[].type
    request<move-nodes>.hosts[].hostKeys[].key request<move-nodes>.discardEdits? request<move-nodes>.skipBackup?
    request<move-nodes>.skipDrain? request<move-nodes>.losePods? request<change-endpoint> request<change-endpoint>.ordered
    request<change-endpoint>.hosts request<change-endpoint>.hosts[].name request<change-endpoint>.hosts[].from
    request<change-endpoint>.hosts[].from.address request<change-endpoint>.hosts[].from.port
    request<change-endpoint>.hosts[].from.nodeAddress request<change-endpoint>.hosts[].to
    request<change-endpoint>.hosts[].to.address request<change-endpoint>.hosts[].to.port
    request<change-endpoint>.hosts[].to.nodeAddress request<change-endpoint>.hosts[].hostKeys
    request<change-endpoint>.hosts[].hostKeys[].type request<change-endpoint>.hosts[].hostKeys[].key
    request<change-endpoint>.discardEdits? request<change-endpoint>.skipBackup? request<change-endpoint>.bundle?
    request<change-endpoint>.manifest? request<change-endpoint>.accepted? request<change-endpoint>.accepted[].check
    request<change-endpoint>.accepted[].code request<change-endpoint>.accepted[].host? request<change-endpoint>.accepted[].by
    request<change-endpoint>.accepted[].reason request<change-endpoint>.accepted[].customer?
    request<change-endpoint>.accepted[].ticket? request<change-endpoint>.accepted[].deadline?
    request<change-endpoint>.accepted[].manifest? request<change-endpoint>.endpoint request<change-endpoint>.endpoint.from
    request<change-endpoint>.endpoint.from<keepalived> request<change-endpoint>.endpoint.from<keepalived>.address
    request<change-endpoint>.endpoint.from<keepalived>.name? request<change-endpoint>.endpoint.from<keepalived>.port?
    request<change-endpoint>.endpoint.from<keepalived>.virtualRouterId?
    request<change-endpoint>.endpoint.from<keepalived>.balancer?=none|haproxy|nginx
    request<change-endpoint>.endpoint.from<external> request<change-endpoint>.endpoint.from<external>.address
    request<change-endpoint>.endpoint.from<external>.port? request<change-endpoint>.endpoint.from<lvs>
    request<change-endpoint>.endpoint.from<lvs>.address request<change-endpoint>.endpoint.from<lvs>.port?
    request<change-endpoint>.endpoint.from<lvs>.virtualRouterId? request<change-endpoint>.endpoint.from<node-local>
    request<change-endpoint>.endpoint.from<node-local>.address? request<change-endpoint>.endpoint.from<node-local>.port?
    request<change-endpoint>.endpoint.to request<change-endpoint>.endpoint.to<keepalived>
    request<change-endpoint>.endpoint.to<keepalived>.address request<change-endpoint>.endpoint.to<keepalived>.name?
    request<change-endpoint>.endpoint.to<keepalived>.port? request<change-endpoint>.endpoint.to<keepalived>.virtualRouterId?
    request<change-endpoint>.endpoint.to<keepalived>.balancer?=none|haproxy|nginx request<change-endpoint>.endpoint.to<external>
    request<change-endpoint>.endpoint.to<external>.address request<change-endpoint>.endpoint.to<external>.port?
    request<change-endpoint>.endpoint.to<lvs> request<change-endpoint>.endpoint.to<lvs>.address
    request<change-endpoint>.endpoint.to<lvs>.port? request<change-endpoint>.endpoint.to<lvs>.virtualRouterId?
    request<change-endpoint>.endpoint.to<node-local> request<change-endpoint>.endpoint.to<node-local>.address?
    request<change-endpoint>.endpoint.to<node-local>.port? request<change-endpoint>.keepOldEndpoint?
  adopt.list: ''
  adopt.start: dir? name hosts hosts[].address hosts[].port user login login.kind=password|key login.secret sudo passphrase
  adopt.practice: ''
  adopt.open: dir
  adopt.assess: dir
  adopt.care: >-
    dir request request<renew> request<extend-ca> request<backup> request<schedule-backup> request<schedule-backup>.schedule
    request<schedule-backup>.schedule.interval?=1h|2h|3h|4h|6h|8h|12h|24h request<schedule-backup>.schedule.retention?
    request<unschedule-backup> request<fetch-backup> request<restore> request<restore>.backup request<restore>.cluster
    request<defrag> request.action=cordon|drain|uncordon request.nodes request.losePods? request<reboot> request<reboot>.nodes
    request<reboot>.skipDrain? request<reboot>.losePods? request<drill> request<drill>.faults request<release> dryRun
  documents.changeRequest: >-
    operation=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    cluster practice plan plan.type=plan plan.steps plan.steps[].id
    plan.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    plan.steps[].title plan.steps[].host plan.steps[].risk=read-only|reversible|irreversible plan.steps[].satisfied
    plan.steps[].changes plan.steps[].changes[].what plan.steps[].changes[].kind plan.steps[].changes[].differences
    plan.steps[].changes[].argv? plan.warnings plan.warnings[].check plan.warnings[].severity=warning|blocker
    plan.warnings[].acceptable plan.warnings[].problem plan.notes plan.notes[].en plan.notes[].zh plan.impact? plan.impact.lost?
    plan.impact.lost.en plan.impact.lost.zh plan.impact.kept plan.impact.kept.en plan.impact.kept.zh plan.impact.interrupted?
    plan.impact.interrupted.en plan.impact.interrupted.zh plan.impact.seconds plan.impact.rollback? plan.impact.rollback.en
    plan.impact.rollback.zh plan.impact.risk?=data-loss|outage|irreversible plan.impact.node? windowEnd? language=en|zh
  practice.damage: dir masters host
  practice.move: dir
  practice.readdress: dir host

answers:
  clusters.list: >-
    clusters clusters[].dir clusters[].uid clusters[].name clusters[].created clusters[].practice
    clusters[].stage=survey|draft|running|interrupted|failed|finished clusters[].stands clusters[].condition?
    clusters[].condition<shut-down> clusters[].condition<shut-down>.at clusters[].condition<upgrade-paused>
    clusters[].condition<upgrade-paused>.bundle clusters[].condition<upgrade-paused>.services
    clusters[].condition<replacement-unfinished> clusters[].condition<replacement-unfinished>.nodes clusters[].condition<deleted>
    clusters[].health? clusters[].health.at clusters[].health.verdict=healthy|at-risk|failing|unknown clusters[].health.nodes?
    clusters[].health.nodes.ready clusters[].health.nodes.all clusters[].health.version? clusters[].health.backedUp?
    clusters[].health.expires? clusters[].health.isBeforeRun clusters[].health.supportEnds? clusters[].ownRegistry?=true
    clusters[].run? clusters[].run.id
    clusters[].run.operation?=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    clusters[].run.variant? clusters[].run.nodes? clusters[].run.backup? clusters[].run.startedAt
    clusters[].run.outcome?=success|failed|cancelled clusters[].run.paused? clusters[].run.ordered?
    clusters[].run.ordered.settings clusters[].run.ordered.manifest? unusable unusable[].dir unusable[].problems
  clusters.create: >-
    dir uid name created practice stage=survey|draft|running|interrupted|failed|finished stands condition? condition<shut-down>
    condition<shut-down>.at condition<upgrade-paused> condition<upgrade-paused>.bundle condition<upgrade-paused>.services
    condition<replacement-unfinished> condition<replacement-unfinished>.nodes condition<deleted> health? health.at
    health.verdict=healthy|at-risk|failing|unknown health.nodes? health.nodes.ready health.nodes.all health.version?
    health.backedUp? health.expires? health.isBeforeRun health.supportEnds? ownRegistry?=true run? run.id
    run.operation?=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    run.variant? run.nodes? run.backup? run.startedAt run.outcome?=success|failed|cancelled run.paused? run.ordered?
    run.ordered.settings run.ordered.manifest?
  clusters.open: >-
    dir uid name created practice stage=survey|draft|running|interrupted|failed|finished stands condition? condition<shut-down>
    condition<shut-down>.at condition<upgrade-paused> condition<upgrade-paused>.bundle condition<upgrade-paused>.services
    condition<replacement-unfinished> condition<replacement-unfinished>.nodes condition<deleted> health? health.at
    health.verdict=healthy|at-risk|failing|unknown health.nodes? health.nodes.ready health.nodes.all health.version?
    health.backedUp? health.expires? health.isBeforeRun health.supportEnds? ownRegistry?=true run? run.id
    run.operation?=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    run.variant? run.nodes? run.backup? run.startedAt run.outcome?=success|failed|cancelled run.paused? run.ordered?
    run.ordered.settings run.ordered.manifest?
  clusters.draft: >-
    schema name purpose?=survey bundle kubernetes etcd=external|stacked access access.user
    access.auth=password|key|agent|keyboard-interactive access.passphrase? access.become=none|sudo|su access.becomeSamePassword
    access.secrets? access.secrets.login? access.secrets.passphrase? access.secrets.become? bastion? bastion.address bastion.port
    bastion.user bastion.auth=password|key|agent|keyboard-interactive bastion.passphrase? bastion.secrets? bastion.secrets.login?
    bastion.secrets.passphrase? bastion.secrets.become? bastion.login? bastion.via? bastion.via.address bastion.via.port
    bastion.via.user bastion.via.auth=password|key|agent|keyboard-interactive bastion.via.passphrase? bastion.via.secrets?
    bastion.via.secrets.login? bastion.via.secrets.passphrase? bastion.via.secrets.become? nodes nodes[].key nodes[].name
    nodes[].address nodes[].port nodes[].roles=master|worker|both nodes[].nodeAddress nodes[].nodeAddressV6? nodes[].interface
    nodes[].hostname nodes[].labels nodes[].taints nodes[].access? nodes[].access.user
    nodes[].access.auth=password|key|agent|keyboard-interactive nodes[].access.passphrase? nodes[].access.become=none|sudo|su
    nodes[].access.becomeSamePassword nodes[].access.secrets? nodes[].access.secrets.login? nodes[].access.secrets.passphrase?
    nodes[].access.secrets.become? nodes[].storageRoot nodes[].more? endpoint endpoint.kind=keepalived|external|lvs|node-local
    endpoint.address endpoint.port endpoint.*? network network.podSubnet network.serviceSubnet network.nodePorts network.dnsDomain
    network.*? networkDualStack? networkPodSubnetV6? networkServiceSubnetV6? podNetwork?=flannel|calico|canal|manifest storage
    storage.root storage.etcd storage.containerd storage.kubelet storage.logs time time.source=host|servers|first-master
    time.servers extraSans certificates? certificates.algorithm certificates.authorities certificates.leaves parent?
    parent.certificate parent.passphrase parent.secrets? parent.secrets.key? parent.secrets.passphrase? backup? backup.interval
    backup.retention registry? registry.kind=none|cluster|external registry.clusterPort registry.address registry.port
    registry.project registry.trust=hosts|ca|none registry.ca registry.tokenHost? registry.user registry.secret? registry.*?
    applications? volumes? nfsExport? addressPool? addOns? more accepted accepted[].check accepted[].code accepted[].host?
    accepted[].by accepted[].reason accepted[].customer? accepted[].ticket? accepted[].deadline? accepted[].manifest? etcdSans?
    autoRenew? firewall?=manage|leave selinux?=keep|permissive clones?=refuse|renew mutualTrust?
  clusters.discard: >-
    schema name purpose?=survey bundle kubernetes etcd=external|stacked access access.user
    access.auth=password|key|agent|keyboard-interactive access.passphrase? access.become=none|sudo|su access.becomeSamePassword
    access.secrets? access.secrets.login? access.secrets.passphrase? access.secrets.become? bastion? bastion.address bastion.port
    bastion.user bastion.auth=password|key|agent|keyboard-interactive bastion.passphrase? bastion.secrets? bastion.secrets.login?
    bastion.secrets.passphrase? bastion.secrets.become? bastion.login? bastion.via? bastion.via.address bastion.via.port
    bastion.via.user bastion.via.auth=password|key|agent|keyboard-interactive bastion.via.passphrase? bastion.via.secrets?
    bastion.via.secrets.login? bastion.via.secrets.passphrase? bastion.via.secrets.become? nodes nodes[].key nodes[].name
    nodes[].address nodes[].port nodes[].roles=master|worker|both nodes[].nodeAddress nodes[].nodeAddressV6? nodes[].interface
    nodes[].hostname nodes[].labels nodes[].taints nodes[].access? nodes[].access.user
    nodes[].access.auth=password|key|agent|keyboard-interactive nodes[].access.passphrase? nodes[].access.become=none|sudo|su
    nodes[].access.becomeSamePassword nodes[].access.secrets? nodes[].access.secrets.login? nodes[].access.secrets.passphrase?
    nodes[].access.secrets.become? nodes[].storageRoot nodes[].more? endpoint endpoint.kind=keepalived|external|lvs|node-local
    endpoint.address endpoint.port endpoint.*? network network.podSubnet network.serviceSubnet network.nodePorts network.dnsDomain
    network.*? networkDualStack? networkPodSubnetV6? networkServiceSubnetV6? podNetwork?=flannel|calico|canal|manifest storage
    storage.root storage.etcd storage.containerd storage.kubelet storage.logs time time.source=host|servers|first-master
    time.servers extraSans certificates? certificates.algorithm certificates.authorities certificates.leaves parent?
    parent.certificate parent.passphrase parent.secrets? parent.secrets.key? parent.secrets.passphrase? backup? backup.interval
    backup.retention registry? registry.kind=none|cluster|external registry.clusterPort registry.address registry.port
    registry.project registry.trust=hosts|ca|none registry.ca registry.tokenHost? registry.user registry.secret? registry.*?
    applications? volumes? nfsExport? addressPool? addOns? more accepted accepted[].check accepted[].code accepted[].host?
    accepted[].by accepted[].reason accepted[].customer? accepted[].ticket? accepted[].deadline? accepted[].manifest? etcdSans?
    autoRenew? firewall?=manage|leave selinux?=keep|permissive clones?=refuse|renew mutualTrust?
  backups.list: '[].name [].at [].path [].size [].kubernetes [].nodes [].tested [].operation? [].former'
  backups.read: content
  backups.delete: ''
  hosts.survey: >-
    <connecting> <connecting>.host <question> <question>.question <question>.question.id <question>.question.host
    <question>.question.ask <question>.question.ask<trust> <question>.question.ask<trust>.address
    <question>.question.ask<trust>.fingerprint <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction
    <question>.question.ask<prompts>.prompts <question>.question.ask<prompts>.prompts[].text
    <question>.question.ask<prompts>.prompts[].echo <connected> <connected>.host <facts> <facts>.host <facts>.facts
    <facts>.facts.hostname <facts>.facts.transientName?=true <facts>.facts.machineId <facts>.facts.productUuid? <facts>.facts.os
    <facts>.facts.os.id <facts>.facts.os.version <facts>.facts.os.name <facts>.facts.kernel <facts>.facts.arch <facts>.facts.cpus
    <facts>.facts.cpuLevel? <facts>.facts.memoryBytes <facts>.facts.swapBytes <facts>.facts.cgroup=v1|v2|hybrid
    <facts>.facts.cgroupControllers? <facts>.facts.systemd <facts>.facts.proxies? <facts>.facts.proxies[].source=systemd|login
    <facts>.facts.proxies[].variable <facts>.facts.proxies[].address <facts>.facts.selinux=absent|disabled|permissive|enforcing
    <facts>.facts.firewalls <facts>.facts.cards <facts>.facts.cards[].name <facts>.facts.cards[].mac <facts>.facts.cards[].mtu
    <facts>.facts.cards[].up <facts>.facts.cards[].driver? <facts>.facts.cards[].addresses
    <facts>.facts.cards[].addresses[].address <facts>.facts.cards[].addresses[].prefix <facts>.facts.resolver?
    <facts>.facts.resolver.path=/run/systemd/resolve/resolv.conf|/etc/resolv.conf <facts>.facts.resolver.servers
    <facts>.facts.resolver.loopback? <facts>.facts.resolver.search? <facts>.facts.cniConfigurations? <facts>.facts.missingModules?
    <facts>.facts.kubeletArguments? <facts>.facts.routes? <facts>.facts.defaultRoute? <facts>.facts.defaultRoute.card
    <facts>.facts.defaultRoute.gateway <facts>.facts.ipv6? <facts>.facts.ipv6.disabled <facts>.facts.ipv6.addresses
    <facts>.facts.ipv6.addresses[].nic <facts>.facts.ipv6.addresses[].address <facts>.facts.ipv6.addresses[].prefix
    <facts>.facts.ipv6.addresses[].dynamic <facts>.facts.ipv6.advertisedRoutes <facts>.facts.ipv6.advertisedRoutes[].nic
    <facts>.facts.ipv6.advertisedRoutes[].to <facts>.facts.listeners <facts>.facts.listeners[].protocol=tcp|udp
    <facts>.facts.listeners[].address <facts>.facts.listeners[].port <facts>.facts.clockMs <facts>.facts.skewMs
    <facts>.facts.mounts <facts>.facts.mounts[].path <facts>.facts.mounts[].type <facts>.facts.mounts[].sizeBytes
    <facts>.facts.mounts[].freeBytes <facts>.facts.mounts[].fileTypes?=false <facts>.facts.mounts[].options?
    <facts>.facts.programs <facts>.facts.present <facts>.facts.sshHostKeys? <facts>.facts.limits?
    <facts>.facts.limits.inotifyInstances <facts>.facts.limits.inotifyWatches <facts>.facts.limits.files
    <facts>.facts.switchedOff? <facts>.facts.sysctlFiles? <facts>.facts.chronyWithoutSources?=true <facts>.facts.pageBytes?
    <facts>.facts.missingKernelOptions? <facts>.facts.securityAgents? <facts>.facts.iptables? <facts>.facts.iptables.version
    <facts>.facts.iptables.backEnd=legacy|nft <facts>.facts.iptables.hiddenDrops <facts>.facts.expiring?
    <facts>.facts.expiring[].user <facts>.facts.expiring[].days <facts>.facts.syncMs? <facts>.facts.cluster?
    <facts>.facts.registry?
    <facts>.facts.registry.outcome=served|unreachable|untrusted|login|project|denied|corrupt|not-asked|no-secret
    <facts>.facts.registry.detail <facts>.facts.neighbours? <facts>.facts.neighbours.as <facts>.facts.neighbours.missed
    <facts>.facts.neighbours.missed[].flow <facts>.facts.neighbours.missed[].to
    <facts>.facts.neighbours.missed[].outcome=failed|firewall|listens|program|ping|time <facts>.facts.neighbours.missed[].found?
    <facts>.facts.answering <facts>.facts.answering[].address <facts>.facts.answering[].answers <facts>.facts.answering[].mac?
    <facts>.facts.answering[].onlyArp?=true <problem> <problem>.host <problem>.problems
  hosts.seen: >-
    [].host [].address [].facts [].facts.hostname [].facts.transientName?=true [].facts.machineId [].facts.productUuid?
    [].facts.os [].facts.os.id [].facts.os.version [].facts.os.name [].facts.kernel [].facts.arch [].facts.cpus [].facts.cpuLevel?
    [].facts.memoryBytes [].facts.swapBytes [].facts.cgroup=v1|v2|hybrid [].facts.cgroupControllers? [].facts.systemd
    [].facts.proxies? [].facts.proxies[].source=systemd|login [].facts.proxies[].variable [].facts.proxies[].address
    [].facts.selinux=absent|disabled|permissive|enforcing [].facts.firewalls [].facts.cards [].facts.cards[].name
    [].facts.cards[].mac [].facts.cards[].mtu [].facts.cards[].up [].facts.cards[].driver? [].facts.cards[].addresses
    [].facts.cards[].addresses[].address [].facts.cards[].addresses[].prefix [].facts.resolver?
    [].facts.resolver.path=/run/systemd/resolve/resolv.conf|/etc/resolv.conf [].facts.resolver.servers [].facts.resolver.loopback?
    [].facts.resolver.search? [].facts.cniConfigurations? [].facts.missingModules? [].facts.kubeletArguments? [].facts.routes?
    [].facts.defaultRoute? [].facts.defaultRoute.card [].facts.defaultRoute.gateway [].facts.ipv6? [].facts.ipv6.disabled
    [].facts.ipv6.addresses [].facts.ipv6.addresses[].nic [].facts.ipv6.addresses[].address [].facts.ipv6.addresses[].prefix
    [].facts.ipv6.addresses[].dynamic [].facts.ipv6.advertisedRoutes [].facts.ipv6.advertisedRoutes[].nic
    [].facts.ipv6.advertisedRoutes[].to [].facts.listeners [].facts.listeners[].protocol=tcp|udp [].facts.listeners[].address
    [].facts.listeners[].port [].facts.clockMs [].facts.skewMs [].facts.mounts [].facts.mounts[].path [].facts.mounts[].type
    [].facts.mounts[].sizeBytes [].facts.mounts[].freeBytes [].facts.mounts[].fileTypes?=false [].facts.mounts[].options?
    [].facts.programs [].facts.present [].facts.sshHostKeys? [].facts.limits? [].facts.limits.inotifyInstances
    [].facts.limits.inotifyWatches [].facts.limits.files [].facts.switchedOff? [].facts.sysctlFiles?
    [].facts.chronyWithoutSources?=true [].facts.pageBytes? [].facts.missingKernelOptions? [].facts.securityAgents?
    [].facts.iptables? [].facts.iptables.version [].facts.iptables.backEnd=legacy|nft [].facts.iptables.hiddenDrops
    [].facts.expiring? [].facts.expiring[].user [].facts.expiring[].days [].facts.syncMs? [].facts.cluster? [].facts.registry?
    [].facts.registry.outcome=served|unreachable|untrusted|login|project|denied|corrupt|not-asked|no-secret
    [].facts.registry.detail [].facts.neighbours? [].facts.neighbours.as [].facts.neighbours.missed
    [].facts.neighbours.missed[].flow [].facts.neighbours.missed[].to
    [].facts.neighbours.missed[].outcome=failed|firewall|listens|program|ping|time [].facts.neighbours.missed[].found?
    [].facts.answering [].facts.answering[].address [].facts.answering[].answers [].facts.answering[].mac?
    [].facts.answering[].onlyArp?=true
  plans.preview: >-
    <doing> <doing>.what=reach|survey|check|plan|compare <question> <question>.question <question>.question.id
    <question>.question.host <question>.question.ask <question>.question.ask<trust> <question>.question.ask<trust>.address
    <question>.question.ask<trust>.fingerprint <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction
    <question>.question.ask<prompts>.prompts <question>.question.ask<prompts>.prompts[].text
    <question>.question.ask<prompts>.prompts[].echo <steps> <steps>.steps <steps>.steps[].id
    <steps>.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    <steps>.steps[].title <steps>.steps[].host <steps>.steps[].risk=read-only|reversible|irreversible <steps>.steps[].satisfied
    <steps>.steps[].changes <steps>.steps[].changes[].what <steps>.steps[].changes[].kind <steps>.steps[].changes[].differences
    <steps>.steps[].changes[].argv? <runbook> <runbook>.format=markdown|shell <runbook>.text <blocked> <blocked>.blockers
    <blocked>.blockers[].check <blocked>.blockers[].severity=warning|blocker <blocked>.blockers[].acceptable
    <blocked>.blockers[].problem <plan> <plan>.warnings <plan>.warnings[].check <plan>.warnings[].severity=warning|blocker
    <plan>.warnings[].acceptable <plan>.warnings[].problem <plan>.impact? <plan>.impact.lost? <plan>.impact.lost.en
    <plan>.impact.lost.zh <plan>.impact.kept <plan>.impact.kept.en <plan>.impact.kept.zh <plan>.impact.interrupted?
    <plan>.impact.interrupted.en <plan>.impact.interrupted.zh <plan>.impact.seconds <plan>.impact.rollback?
    <plan>.impact.rollback.en <plan>.impact.rollback.zh <plan>.impact.risk?=data-loss|outage|irreversible <plan>.impact.node?
    <plan>.notes? <plan>.notes[].en <plan>.notes[].zh <plan>.steps <plan>.steps[].id
    <plan>.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    <plan>.steps[].title <plan>.steps[].host <plan>.steps[].risk=read-only|reversible|irreversible <plan>.steps[].satisfied
    <plan>.steps[].changes <plan>.steps[].changes[].what <plan>.steps[].changes[].kind <plan>.steps[].changes[].differences
    <plan>.steps[].changes[].argv? <plan>.markdown <plan>.shell
  runs.list: >-
    [].id
    [].operation?=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    [].variant? [].nodes? [].backup? [].startedAt [].finishedAt? [].outcome?=success|failed|cancelled [].skipped? [].live
  status.look: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <status> <status>.status
    <status>.status.at <status>.status.state <status>.status.state<absent> <status>.status.state<begun>
    <status>.status.state<begun>.founded <status>.status.state<standing> <status>.status.state<degraded>
    <status>.status.state<degraded>.away <status>.status.state<degraded>.away[].host
    <status>.status.state<degraded>.away[].how=unreached|emptied|no-node|not-ready|api-silent|etcd-away
    <status>.status.state<locked-out> <status>.status.state<locked-out>.said <status>.status.state<silent>
    <status>.status.state<silent>.said <status>.status.state<split> <status>.status.state<split>.said
    <status>.status.state<foreign> <status>.status.state<foreign>.said <status>.status.condition?
    <status>.status.condition<shut-down> <status>.status.condition<shut-down>.at <status>.status.condition<upgrade-paused>
    <status>.status.condition<upgrade-paused>.bundle <status>.status.condition<upgrade-paused>.services
    <status>.status.condition<replacement-unfinished> <status>.status.condition<replacement-unfinished>.nodes
    <status>.status.condition<deleted> <status>.status.health? <status>.status.health.verdict=healthy|at-risk|failing|unknown
    <status>.status.health.works=yes|no|unknown <status>.status.health.masters <status>.status.health.masters[].host
    <status>.status.health.masters[].survives=yes|no|unknown <status>.status.health.masters[].lacks
    <status>.status.health.tolerates <status>.status.health.reboots <status>.status.health.reboots[].host
    <status>.status.health.reboots[].comesBack=yes|no|unknown <status>.status.health.findings
    <status>.status.health.findings[].question=works|redundancy|reboot|upkeep
    <status>.status.health.findings[].severity=critical|warning|unknown|advice
    <status>.status.health.findings[].repair?=automatic|discard-edits <status>.status.health.findings[].problem
    <status>.status.hosts <status>.status.hosts[].name <status>.status.hosts[].address <status>.status.hosts[].nodeAddress?
    <status>.status.hosts[].nodeAddressV6? <status>.status.hosts[].reached
    <status>.status.hosts[].belongs=here|elsewhere|nowhere|unknown <status>.status.hosts[].hostname?
    <status>.status.hosts[].roles? <status>.status.hosts[].usage? <status>.status.hosts[].usage.cpus
    <status>.status.hosts[].usage.load <status>.status.hosts[].usage.memory <status>.status.hosts[].usage.memory.free
    <status>.status.hosts[].usage.memory.size <status>.status.hosts[].usage.disk? <status>.status.hosts[].usage.disk.free
    <status>.status.hosts[].usage.disk.size <status>.status.nodes? <status>.status.nodes[].name <status>.status.nodes[].uid
    <status>.status.nodes[].ready <status>.status.nodes[].address <status>.status.nodes[].version
    <status>.status.nodes[].cordoned?=true <status>.status.etcd <status>.status.etcd[].host
    <status>.status.etcd[].state=healthy|unhealthy|joining <status>.status.etcd[].leads <status>.status.etcd[].version
    <status>.status.etcd[].revision <status>.status.etcd[].dbSize <status>.status.etcd[].dbSizeInUse?
    <status>.status.etcd[].quota? <status>.status.etcd[].alarms? <status>.status.etcd[].state=silent|unknown|unstarted
    <status>.status.apiServers <status>.status.apiServers[].host <status>.status.apiServers[].state=answers|refuses|silent|unknown
    <status>.status.vip? <status>.status.vip.address <status>.status.vip.holders <status>.status.directors?
    <status>.status.directors[].host <status>.status.directors[].address <status>.status.directors[].state=running|stopped|unknown
    <status>.status.directors[].pool <status>.status.problems <status>.status.skipped <status>.status.backups
    <status>.status.backups[].name <status>.status.backups[].at <status>.status.backups[].former <status>.status.scheduled?
    <status>.status.scheduled.latest? <status>.status.scheduled.latest.host <status>.status.scheduled.latest.at
    <status>.status.scheduled.overdue <status>.status.scheduled.unknown? <status>.status.etcdDisks
    <status>.status.etcdDisks[].host <status>.status.etcdDisks[].free <status>.status.etcdDisks[].size <status>.status.expires?
    <status>.status.expires.certificate <status>.status.expires.host? <status>.status.expires.from <status>.status.expires.until
  diagnostics.failures: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <failures> <failures>.failures
    <failures>.failures.at <failures>.failures.counts <failures>.failures.counts.allPods <failures>.failures.counts.pods
    <failures>.failures.counts.claims <failures>.failures.counts.warnings <failures>.failures.pods
    <failures>.failures.pods[].namespace <failures>.failures.pods[].name <failures>.failures.pods[].node?
    <failures>.failures.pods[].created? <failures>.failures.pods[].isReady <failures>.failures.pods[].status
    <failures>.failures.pods[].restarts <failures>.failures.pods[].evidence <failures>.failures.claims
    <failures>.failures.claims[].namespace <failures>.failures.claims[].name <failures>.failures.claims[].status
    <failures>.failures.claims[].storageClass? <failures>.failures.claims[].size <failures>.failures.claims[].created?
    <failures>.failures.claims[].evidence <failures>.failures.warnings <failures>.failures.warnings[].namespace
    <failures>.failures.warnings[].kind <failures>.failures.warnings[].name <failures>.failures.warnings[].at?
    <failures>.failures.warnings[].isWarning <failures>.failures.warnings[].reason <failures>.failures.warnings[].message
    <failures>.failures.warnings[].count
  diagnostics.pod: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <pod> <pod>.pod
    <pod>.pod.namespace <pod>.pod.name <pod>.pod.node? <pod>.pod.created? <pod>.pod.isReady <pod>.pod.status <pod>.pod.restarts
    <pod>.pod.evidence <pod>.pod.containers <pod>.pod.containers[].name <pod>.pod.containers[].image
    <pod>.pod.containers[].isReady <pod>.pod.containers[].status <pod>.pod.containers[].restarts <pod>.pod.containers[].lastExit?
    <pod>.pod.containers[].lastExit.code <pod>.pod.containers[].lastExit.reason <pod>.pod.containers[].lastExit.at?
    <pod>.pod.events <pod>.pod.events[].namespace <pod>.pod.events[].kind <pod>.pod.events[].name <pod>.pod.events[].at?
    <pod>.pod.events[].isWarning <pod>.pod.events[].reason <pod>.pod.events[].message <pod>.pod.events[].count
  logs.containers: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <containers>
    <containers>.containers <containers>.containers[].namespace <containers>.containers[].pod <containers>.containers[].container
  logs.read: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <lines> <lines>.lines
  diagnostics.practise: ''
  terminal.command: command? canOpen
  terminal.open: opened
  certificates.caChange: change? change.phase=trust|switch|drop|switch-back|undo|extend change.isPaused change.startedAt
  operations.preview: >-
    <doing> <doing>.what=reach|survey|check|plan|compare <question> <question>.question <question>.question.id
    <question>.question.host <question>.question.ask <question>.question.ask<trust> <question>.question.ask<trust>.address
    <question>.question.ask<trust>.fingerprint <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction
    <question>.question.ask<prompts>.prompts <question>.question.ask<prompts>.prompts[].text
    <question>.question.ask<prompts>.prompts[].echo <plan> <plan>.steps <plan>.steps[].id
    <plan>.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    <plan>.steps[].title <plan>.steps[].host <plan>.steps[].risk=read-only|reversible|irreversible <plan>.steps[].satisfied
    <plan>.steps[].changes <plan>.steps[].changes[].what <plan>.steps[].changes[].kind <plan>.steps[].changes[].differences
    <plan>.steps[].changes[].argv? <plan>.warnings <plan>.warnings[].check <plan>.warnings[].severity=warning|blocker
    <plan>.warnings[].acceptable <plan>.warnings[].problem <plan>.notes <plan>.notes[].en <plan>.notes[].zh <plan>.impact?
    <plan>.impact.lost? <plan>.impact.lost.en <plan>.impact.lost.zh <plan>.impact.kept <plan>.impact.kept.en <plan>.impact.kept.zh
    <plan>.impact.interrupted? <plan>.impact.interrupted.en <plan>.impact.interrupted.zh <plan>.impact.seconds
    <plan>.impact.rollback? <plan>.impact.rollback.en <plan>.impact.rollback.zh <plan>.impact.risk?=data-loss|outage|irreversible
    <plan>.impact.node?
  operations.rollBack: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <started> <started>.run
  repair.preview: >-
    <doing> <doing>.what=reach|survey|check|plan|compare <question> <question>.question <question>.question.id
    <question>.question.host <question>.question.ask <question>.question.ask<trust> <question>.question.ask<trust>.address
    <question>.question.ask<trust>.fingerprint <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction
    <question>.question.ask<prompts>.prompts <question>.question.ask<prompts>.prompts[].text
    <question>.question.ask<prompts>.prompts[].echo <plan> <plan>.steps <plan>.steps[].id
    <plan>.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    <plan>.steps[].title <plan>.steps[].host <plan>.steps[].risk=read-only|reversible|irreversible <plan>.steps[].satisfied
    <plan>.steps[].changes <plan>.steps[].changes[].what <plan>.steps[].changes[].kind <plan>.steps[].changes[].differences
    <plan>.steps[].changes[].argv? <plan>.warnings <plan>.warnings[].check <plan>.warnings[].severity=warning|blocker
    <plan>.warnings[].acceptable <plan>.warnings[].problem <plan>.notes <plan>.notes[].en <plan>.notes[].zh <plan>.impact?
    <plan>.impact.lost? <plan>.impact.lost.en <plan>.impact.lost.zh <plan>.impact.kept <plan>.impact.kept.en <plan>.impact.kept.zh
    <plan>.impact.interrupted? <plan>.impact.interrupted.en <plan>.impact.interrupted.zh <plan>.impact.seconds
    <plan>.impact.rollback? <plan>.impact.rollback.en <plan>.impact.rollback.zh <plan>.impact.risk?=data-loss|outage|irreversible
    <plan>.impact.node?
  repair.begin: run
  move.preview: >-
    <doing> <doing>.what=reach|survey|check|plan|compare <question> <question>.question <question>.question.id
    <question>.question.host <question>.question.ask <question>.question.ask<trust> <question>.question.ask<trust>.address
    <question>.question.ask<trust>.fingerprint <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction
    <question>.question.ask<prompts>.prompts <question>.question.ask<prompts>.prompts[].text
    <question>.question.ask<prompts>.prompts[].echo <plan> <plan>.steps <plan>.steps[].id
    <plan>.steps[].phase=trust|check|prepare|distribute|packages|images|certificates|etcd|endpoint|control-plane|network|workers|add-ons|verify|hand-over|leave|power|maintenance|drill
    <plan>.steps[].title <plan>.steps[].host <plan>.steps[].risk=read-only|reversible|irreversible <plan>.steps[].satisfied
    <plan>.steps[].changes <plan>.steps[].changes[].what <plan>.steps[].changes[].kind <plan>.steps[].changes[].differences
    <plan>.steps[].changes[].argv? <plan>.warnings <plan>.warnings[].check <plan>.warnings[].severity=warning|blocker
    <plan>.warnings[].acceptable <plan>.warnings[].problem <plan>.notes <plan>.notes[].en <plan>.notes[].zh <plan>.impact?
    <plan>.impact.lost? <plan>.impact.lost.en <plan>.impact.lost.zh <plan>.impact.kept <plan>.impact.kept.en <plan>.impact.kept.zh
    <plan>.impact.interrupted? <plan>.impact.interrupted.en <plan>.impact.interrupted.zh <plan>.impact.seconds
    <plan>.impact.rollback? <plan>.impact.rollback.en <plan>.impact.rollback.zh <plan>.impact.risk?=data-loss|outage|irreversible
    <plan>.impact.node? <request> <request>.request <request>.request<move> <request>.request<move>.ordered
    <request>.request<move>.strategy=all-at-once|catch-up <request>.request<move>.hosts <request>.request<move>.hosts[].name
    <request>.request<move>.hosts[].from <request>.request<move>.hosts[].from.address <request>.request<move>.hosts[].from.port
    <request>.request<move>.hosts[].from.nodeAddress <request>.request<move>.hosts[].to <request>.request<move>.hosts[].to.address
    <request>.request<move>.hosts[].to.port <request>.request<move>.hosts[].to.nodeAddress
    <request>.request<move>.hosts[].hostKeys <request>.request<move>.hosts[].hostKeys[].type
    <request>.request<move>.hosts[].hostKeys[].key <request>.request<move>.endpoint <request>.request<move>.endpoint.from
    <request>.request<move>.endpoint.to <request>.request<move>.skipUnreachable? <request>.request<move>.discardEdits?
    <request>.request<move-nodes> <request>.request<move-nodes>.ordered <request>.request<move-nodes>.hosts
    <request>.request<move-nodes>.hosts[].name <request>.request<move-nodes>.hosts[].from
    <request>.request<move-nodes>.hosts[].from.address <request>.request<move-nodes>.hosts[].from.port
    <request>.request<move-nodes>.hosts[].from.nodeAddress <request>.request<move-nodes>.hosts[].to
    <request>.request<move-nodes>.hosts[].to.address <request>.request<move-nodes>.hosts[].to.port
    <request>.request<move-nodes>.hosts[].to.nodeAddress <request>.request<move-nodes>.hosts[].hostKeys
    <request>.request<move-nodes>.hosts[].hostKeys[].type <request>.request<move-nodes>.hosts[].hostKeys[].key
    <request>.request<move-nodes>.discardEdits? <request>.request<move-nodes>.skipBackup? <request>.request<move-nodes>.skipDrain?
    <request>.request<move-nodes>.losePods? <request>.request<change-endpoint> <request>.request<change-endpoint>.ordered
    <request>.request<change-endpoint>.hosts <request>.request<change-endpoint>.hosts[].name
    <request>.request<change-endpoint>.hosts[].from <request>.request<change-endpoint>.hosts[].from.address
    <request>.request<change-endpoint>.hosts[].from.port <request>.request<change-endpoint>.hosts[].from.nodeAddress
    <request>.request<change-endpoint>.hosts[].to <request>.request<change-endpoint>.hosts[].to.address
    <request>.request<change-endpoint>.hosts[].to.port <request>.request<change-endpoint>.hosts[].to.nodeAddress
    <request>.request<change-endpoint>.hosts[].hostKeys <request>.request<change-endpoint>.hosts[].hostKeys[].type
    <request>.request<change-endpoint>.hosts[].hostKeys[].key <request>.request<change-endpoint>.discardEdits?
    <request>.request<change-endpoint>.skipBackup? <request>.request<change-endpoint>.bundle?
    <request>.request<change-endpoint>.manifest? <request>.request<change-endpoint>.accepted?
    <request>.request<change-endpoint>.accepted[].check <request>.request<change-endpoint>.accepted[].code
    <request>.request<change-endpoint>.accepted[].host? <request>.request<change-endpoint>.accepted[].by
    <request>.request<change-endpoint>.accepted[].reason <request>.request<change-endpoint>.accepted[].customer?
    <request>.request<change-endpoint>.accepted[].ticket? <request>.request<change-endpoint>.accepted[].deadline?
    <request>.request<change-endpoint>.accepted[].manifest? <request>.request<change-endpoint>.endpoint
    <request>.request<change-endpoint>.endpoint.from <request>.request<change-endpoint>.endpoint.from<keepalived>
    <request>.request<change-endpoint>.endpoint.from<keepalived>.address
    <request>.request<change-endpoint>.endpoint.from<keepalived>.name?
    <request>.request<change-endpoint>.endpoint.from<keepalived>.port?
    <request>.request<change-endpoint>.endpoint.from<keepalived>.virtualRouterId?
    <request>.request<change-endpoint>.endpoint.from<keepalived>.balancer?=none|haproxy|nginx
    <request>.request<change-endpoint>.endpoint.from<external> <request>.request<change-endpoint>.endpoint.from<external>.address
    <request>.request<change-endpoint>.endpoint.from<external>.port? <request>.request<change-endpoint>.endpoint.from<lvs>
    <request>.request<change-endpoint>.endpoint.from<lvs>.address <request>.request<change-endpoint>.endpoint.from<lvs>.port?
    <request>.request<change-endpoint>.endpoint.from<lvs>.virtualRouterId?
    <request>.request<change-endpoint>.endpoint.from<node-local>
    <request>.request<change-endpoint>.endpoint.from<node-local>.address?
    <request>.request<change-endpoint>.endpoint.from<node-local>.port? <request>.request<change-endpoint>.endpoint.to
    <request>.request<change-endpoint>.endpoint.to<keepalived> <request>.request<change-endpoint>.endpoint.to<keepalived>.address
    <request>.request<change-endpoint>.endpoint.to<keepalived>.name?
    <request>.request<change-endpoint>.endpoint.to<keepalived>.port?
    <request>.request<change-endpoint>.endpoint.to<keepalived>.virtualRouterId?
    <request>.request<change-endpoint>.endpoint.to<keepalived>.balancer?=none|haproxy|nginx
    <request>.request<change-endpoint>.endpoint.to<external> <request>.request<change-endpoint>.endpoint.to<external>.address
    <request>.request<change-endpoint>.endpoint.to<external>.port? <request>.request<change-endpoint>.endpoint.to<lvs>
    <request>.request<change-endpoint>.endpoint.to<lvs>.address <request>.request<change-endpoint>.endpoint.to<lvs>.port?
    <request>.request<change-endpoint>.endpoint.to<lvs>.virtualRouterId?
    <request>.request<change-endpoint>.endpoint.to<node-local> <request>.request<change-endpoint>.endpoint.to<node-local>.address?
    <request>.request<change-endpoint>.endpoint.to<node-local>.port? <request>.request<change-endpoint>.keepOldEndpoint?
  move.begin: run
  adopt.list: '[].dir [].name [].practice [].latest? [].latest.at [].latest.verdict=healthy|at-risk|failing|unknown'
  adopt.start: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <assessed> <assessed>.dir
    <assessed>.assessment <assessed>.assessment.schema <assessed>.assessment.at <assessed>.assessment.cluster
    <assessed>.assessment.verdict=healthy|at-risk|failing|unknown <assessed>.assessment.works=yes|no|unknown
    <assessed>.assessment.redundancy=yes|no|unknown <assessed>.assessment.reboot=yes|no|unknown <assessed>.assessment.findings
    <assessed>.assessment.findings[].code=certificates-expired|api-down|endpoint-down|etcd-down|etcd-alarm|data-replaced|component-stopped|nodes-not-ready|pods-not-ready|host-unreachable|nodes-unknown|etcd-unknown|single-master|etcd-no-spare|etcd-single-server|endpoint-single|endpoint-unverified|dns-single-node|unit-disabled|swap-at-boot|certificates-expiring|authority-expiring|certificates-not-loaded|renewal-job-broken|no-backup|backup-overdue|etcd-nearly-full|disk-nearly-full|clock-skew|etcd-corrupting|kubernetes-unsupported|etcd-old|dockershim|authority-key-missing|renewal-job
    <assessed>.assessment.findings[].severity=critical|warning|unknown|advice <assessed>.assessment.findings[].hosts
    <assessed>.assessment.findings[].details <assessed>.assessment.installer <assessed>.assessment.kubernetes
    <assessed>.assessment.etcd <assessed>.assessment.etcd.topology=stacked|external <assessed>.assessment.etcd.members
    <assessed>.assessment.etcd.versions <assessed>.assessment.endpoint <assessed>.assessment.pki <assessed>.assessment.cni
    <assessed>.assessment.hosts <assessed>.assessment.hosts[].name <assessed>.assessment.hosts[].address
    <assessed>.assessment.hosts[].roles <assessed>.assessment.hosts[].state=ready|not-ready|unknown|unreachable
    <assessed>.assessment.hosts[].os <assessed>.assessment.hosts[].kernel <assessed>.assessment.hosts[].kubelet
    <assessed>.assessment.hosts[].runtime <assessed>.assessment.certificates <assessed>.assessment.certificates[].host
    <assessed>.assessment.certificates[].path <assessed>.assessment.certificates[].subject
    <assessed>.assessment.certificates[].notAfter <assessed>.assessment.certificates[].use=authority|component|other
    <assessed>.assessment.jobs <assessed>.assessment.jobs[].host <assessed>.assessment.jobs[].name
    <assessed>.assessment.jobs[].purpose=renewal|backup <assessed>.assessment.scan <assessed>.assessment.scan[].host
    <assessed>.assessment.scan[].id <assessed>.assessment.scan[].subject
    <assessed>.assessment.scan[].state=recommended|differs|unknown <assessed>.assessment.scan[].found
    <assessed>.assessment.scan[].wanted <assessed>.problems
  adopt.practice: dir name practice
  adopt.open: >-
    dir name practice latest? latest.schema latest.at latest.cluster latest.verdict=healthy|at-risk|failing|unknown
    latest.works=yes|no|unknown latest.redundancy=yes|no|unknown latest.reboot=yes|no|unknown latest.findings
    latest.findings[].code=certificates-expired|api-down|endpoint-down|etcd-down|etcd-alarm|data-replaced|component-stopped|nodes-not-ready|pods-not-ready|host-unreachable|nodes-unknown|etcd-unknown|single-master|etcd-no-spare|etcd-single-server|endpoint-single|endpoint-unverified|dns-single-node|unit-disabled|swap-at-boot|certificates-expiring|authority-expiring|certificates-not-loaded|renewal-job-broken|no-backup|backup-overdue|etcd-nearly-full|disk-nearly-full|clock-skew|etcd-corrupting|kubernetes-unsupported|etcd-old|dockershim|authority-key-missing|renewal-job
    latest.findings[].severity=critical|warning|unknown|advice latest.findings[].hosts latest.findings[].details latest.installer
    latest.kubernetes latest.etcd latest.etcd.topology=stacked|external latest.etcd.members latest.etcd.versions latest.endpoint
    latest.pki latest.cni latest.hosts latest.hosts[].name latest.hosts[].address latest.hosts[].roles
    latest.hosts[].state=ready|not-ready|unknown|unreachable latest.hosts[].os latest.hosts[].kernel latest.hosts[].kubelet
    latest.hosts[].runtime latest.certificates latest.certificates[].host latest.certificates[].path latest.certificates[].subject
    latest.certificates[].notAfter latest.certificates[].use=authority|component|other latest.jobs latest.jobs[].host
    latest.jobs[].name latest.jobs[].purpose=renewal|backup latest.scan latest.scan[].host latest.scan[].id latest.scan[].subject
    latest.scan[].state=recommended|differs|unknown latest.scan[].found latest.scan[].wanted backups backups[].name backups[].at
    backups[].size backups[].kubernetes
  adopt.assess: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <assessed> <assessed>.dir
    <assessed>.assessment <assessed>.assessment.schema <assessed>.assessment.at <assessed>.assessment.cluster
    <assessed>.assessment.verdict=healthy|at-risk|failing|unknown <assessed>.assessment.works=yes|no|unknown
    <assessed>.assessment.redundancy=yes|no|unknown <assessed>.assessment.reboot=yes|no|unknown <assessed>.assessment.findings
    <assessed>.assessment.findings[].code=certificates-expired|api-down|endpoint-down|etcd-down|etcd-alarm|data-replaced|component-stopped|nodes-not-ready|pods-not-ready|host-unreachable|nodes-unknown|etcd-unknown|single-master|etcd-no-spare|etcd-single-server|endpoint-single|endpoint-unverified|dns-single-node|unit-disabled|swap-at-boot|certificates-expiring|authority-expiring|certificates-not-loaded|renewal-job-broken|no-backup|backup-overdue|etcd-nearly-full|disk-nearly-full|clock-skew|etcd-corrupting|kubernetes-unsupported|etcd-old|dockershim|authority-key-missing|renewal-job
    <assessed>.assessment.findings[].severity=critical|warning|unknown|advice <assessed>.assessment.findings[].hosts
    <assessed>.assessment.findings[].details <assessed>.assessment.installer <assessed>.assessment.kubernetes
    <assessed>.assessment.etcd <assessed>.assessment.etcd.topology=stacked|external <assessed>.assessment.etcd.members
    <assessed>.assessment.etcd.versions <assessed>.assessment.endpoint <assessed>.assessment.pki <assessed>.assessment.cni
    <assessed>.assessment.hosts <assessed>.assessment.hosts[].name <assessed>.assessment.hosts[].address
    <assessed>.assessment.hosts[].roles <assessed>.assessment.hosts[].state=ready|not-ready|unknown|unreachable
    <assessed>.assessment.hosts[].os <assessed>.assessment.hosts[].kernel <assessed>.assessment.hosts[].kubelet
    <assessed>.assessment.hosts[].runtime <assessed>.assessment.certificates <assessed>.assessment.certificates[].host
    <assessed>.assessment.certificates[].path <assessed>.assessment.certificates[].subject
    <assessed>.assessment.certificates[].notAfter <assessed>.assessment.certificates[].use=authority|component|other
    <assessed>.assessment.jobs <assessed>.assessment.jobs[].host <assessed>.assessment.jobs[].name
    <assessed>.assessment.jobs[].purpose=renewal|backup <assessed>.assessment.scan <assessed>.assessment.scan[].host
    <assessed>.assessment.scan[].id <assessed>.assessment.scan[].subject
    <assessed>.assessment.scan[].state=recommended|differs|unknown <assessed>.assessment.scan[].found
    <assessed>.assessment.scan[].wanted <assessed>.problems
  adopt.care: >-
    <question> <question>.question <question>.question.id <question>.question.host <question>.question.ask
    <question>.question.ask<trust> <question>.question.ask<trust>.address <question>.question.ask<trust>.fingerprint
    <question>.question.ask<prompts> <question>.question.ask<prompts>.instruction <question>.question.ask<prompts>.prompts
    <question>.question.ask<prompts>.prompts[].text <question>.question.ask<prompts>.prompts[].echo <planned> <planned>.steps
    <planned>.steps[].step=sign|replace-certificates|restart|await-ready|renew-others|sign-ca|replace-ca|publish-ca|snapshot|install-timer|test-timer|remove-timer|fetch-snapshot|prepare-restore|stop-control-plane|swap-data|start-control-plane|restart-kubelets|compact|defragment|disarm|cordon|drain|reboot|uncordon|await-workloads|create-namespace|inject-fault|remove-objects|remove-leftovers|forget
    <planned>.steps[].hosts <planned>.steps[].details <planned>.notices <planned>.impact <planned>.impact.lost?
    <planned>.impact.lost.en <planned>.impact.lost.zh <planned>.impact.kept <planned>.impact.kept.en <planned>.impact.kept.zh
    <planned>.impact.interrupted? <planned>.impact.interrupted.en <planned>.impact.interrupted.zh <planned>.impact.seconds
    <planned>.impact.rollback? <planned>.impact.rollback.en <planned>.impact.rollback.zh
    <planned>.impact.risk?=data-loss|outage|irreversible <planned>.impact.node? <planned>.warnings <step>
    <step>.step=sign|replace-certificates|restart|await-ready|renew-others|sign-ca|replace-ca|publish-ca|snapshot|install-timer|test-timer|remove-timer|fetch-snapshot|prepare-restore|stop-control-plane|swap-data|start-control-plane|restart-kubelets|compact|defragment|disarm|cordon|drain|reboot|uncordon|await-workloads|create-namespace|inject-fault|remove-objects|remove-leftovers|forget
    <step>.hosts <step>.details <measured> <measured>.summary <measured>.summary.en <measured>.summary.zh <measured>.result
    <measured>.result.fault=api-server|etcd-member|etcd-leader|keepalived|master-network|backend-network|worker-network|reboot|unplug
    <measured>.result.host <measured>.result.from <measured>.result.isBalanced <measured>.result.injectedAt
    <measured>.result.healedAt <measured>.result.recoveredAt? <measured>.result.endedAt <measured>.result.holders?
    <measured>.result.probes <measured>.result.probes[].probe <measured>.result.probes[].sent <measured>.result.probes[].failed
    <measured>.result.probes[].outages <measured>.result.probes[].outages[].from <measured>.result.probes[].outages[].to
    <measured>.result.probes[].budgetMs <measured>.result.probes[].errors <measured>.result.probes[].errors[].from
    <measured>.result.probes[].errors[].to
  documents.changeRequest: name content
  practice.start: >-
    dir uid name created practice stage=survey|draft|running|interrupted|failed|finished stands condition? condition<shut-down>
    condition<shut-down>.at condition<upgrade-paused> condition<upgrade-paused>.bundle condition<upgrade-paused>.services
    condition<replacement-unfinished> condition<replacement-unfinished>.nodes condition<deleted> health? health.at
    health.verdict=healthy|at-risk|failing|unknown health.nodes? health.nodes.ready health.nodes.all health.version?
    health.backedUp? health.expires? health.isBeforeRun health.supportEnds? ownRegistry?=true run? run.id
    run.operation?=back-up|change-endpoint|defrag|deploy|drill|extend-ca|leave|move|move-nodes|node-maintenance|reboot|renew|repair|reset|restore|rotate-ca|shut-down|stage-upgrade|start|unstage-upgrade|upgrade|verify
    run.variant? run.nodes? run.backup? run.startedAt run.outcome?=success|failed|cancelled run.paused? run.ordered?
    run.ordered.settings run.ordered.manifest?
  practice.damage: ''
  practice.move: prefix
  practice.readdress: address

problems:
  drift.file-lost: {path: /etc/kubernetes/manifests/kube-scheduler.yaml, how: missing, user: kube-scheduler}
  drift.file-edited: {path: /var/lib/kubelet/config.yaml}
  drift.manifest-copy: {path: /etc/kubernetes/manifests/kube-scheduler.yaml.bak, pod: kube-scheduler}
  drift.manifest-foreign: {path: /etc/kubernetes/manifests/agent.yaml}
  drift.unit-stopped: {unit: kubelet.service, state: inactive}
  drift.unit-disabled: {unit: kubelet.service, state: disabled}
  drift.no-baseline: {hosts: [m1, w1]}
  drift.edit-overwritten: {path: /var/lib/kubelet/config.yaml}
  repair.first: {}
  repair.skips-host: {reasons: [health.host-renamed]}
  repair.risks-quorum: {what: [/etc/etcd/etcd.env]}
  repair.needs-bundle: {what: [/opt/barque/bin/runc], version: 1.37.3}
  repair.restore-unfinished: {}
  repair.keeps-etcd-data: {path: /var/lib/etcd/barque-before-20260131-093005}
  health.not-healthy: {count: 2}
  health.host-unreachable: {node: other}
  health.login-refused: {reason: login}
  health.not-observed: {what: kube-system}
  health.host-emptied: {}
  health.not-joined: {}
  health.host-renamed: {found: app-07, expected: w1, where: now}
  health.ipv6-address-gone: {expected: fd00:10::11, nic: eth0, found: []}
  health.address-gone: {expected: 10.0.0.21, found: [10.0.0.77]}
  health.host-moved: {node: m2, recorded: 10.0.0.12, address: 10.0.0.11}
  health.move-unfinished: {}
  health.address-dynamic: {address: 10.0.0.21}
  health.hosts-entry: {name: kube-api.internal}
  health.disk-low: {path: /var, free: 2000000000, size: 100000000000}
  health.disk-read-only: {path: /var}
  health.mount-missing: {path: /var/lib/etcd}
  health.mount-transient: {path: /var/lib/etcd}
  health.clock: {seconds: -600}
  health.swap: {sources: ['/etc/fstab: /swap.img']}
  health.kernel-off: {names: [net.ipv4.ip_forward]}
  health.module-unavailable: {names: [br_netfilter]}
  health.sysctl-overridden: {path: /etc/sysctl.conf, keys: [net.ipv4.ip_forward]}
  health.kubelet-flags: {flags: [--pod-infra-container-image]}
  health.unit-failing: {unit: kubelet.service}
  health.certificate-expired: {path: /etc/kubernetes/pki/apiserver.crt, until: '2027-01-31'}
  health.certificate-expiring: {path: /etc/kubernetes/pki/apiserver.crt, until: '2027-01-31', count: 9}
  health.authority-rotating: {}
  health.authority-expiring: {path: /etc/kubernetes/pki/ca.crt, until: '2027-01-31'}
  health.node-not-ready: {node: w1, reason: Kubelet stopped posting node status.}
  health.node-missing: {node: w1}
  health.node-address: {reported: 10.0.0.77, expected: 10.0.0.21}
  health.node-pressure: {conditions: [DiskPressure]}
  health.node-cordoned: {node: w1}
  health.renewal-failed: {}
  health.cluster-state: {state: shut-down}
  health.api-down: {}
  health.endpoint-down: {address: 10.0.0.5:6443}
  health.vip-split: {address: 10.0.0.5, holders: [m1, m2]}
  health.component-down: {component: kube-scheduler}
  health.etcd-member-down: {}
  health.etcd-member-damaged: {how: damaged, quorum: kept}
  health.etcd-stranger: {member: 10.0.0.19, id: 8e9e05c52164694d}
  health.add-on-missing: {object: daemonset/kube-proxy}
  health.dns-scaled-down: {}
  health.dns-down: {}
  health.services-unreachable: {address: 10.96.0.1}
  health.dns-unanswered: {address: 10.96.0.10}
  health.dns-one-node: {replicas: 2}
  health.system-pod: {namespace: kube-system, pod: kube-proxy-x7k2p, reason: CrashLoopBackOff}
  health.daemon-absent: {namespace: kube-system, daemonSet: kube-proxy}
  health.single-point: {lacks: [endpoint, scheduler]}
  health.few-masters: {masters: 1}
  health.balancer-unseen: {address: 10.0.0.5}
  health.backups-off: {}
  health.backup-overdue: {}
  health.renewal-off: {obstacles: []}
  adopt.not-kubeadm: {reason: worker, detail: https://10.0.0.11:6443}
  adopt.own-cluster: {}
  adopt.unsupported: {path: /srv/shop.barque}
  adopt.not-adopted: {path: /srv/prod.barque}
  adopt.other-cluster: {}
  adopt.no-authority: {paths: [/etc/ssl/etcd/ssl/server.crt]}
  adopt.cannot-extend: {path: /etc/ssl/etcd/ssl/ca.crt, reason: intermediate}
  adopt.api-down: {}
  adopt.reboot-unsafe: {findings: ['unit-disabled: kubelet.service']}
  adopt.etcd-full: {size: 2200000000, quota: 2147483648}
  adopt.etcd-failover: {fault: etcd-member, members: 3}
  adopt.no-snapshot: {}
  adopt.clock: {minutes: 1440}
  adopt.quorum: {available: 2, members: 3}
  adopt.no-etcd: {}
  adopt.no-space: {path: /var/lib/etcd/barque-restore, free: 100000000, needed: 900000000}
  adopt.unknown-backup: {name: 20260131-093005-250, known: [20260130-020000-120]}
  adopt.cannot-restore: {found: Kubernetes 1.29.4, expected: Kubernetes 1.28.2}
  adopt.not-confirmed: {name: shop}
  adopt.command-failed: {command: etcdctl snapshot save, status: 1}
  adopt.not-ready: {component: kube-apiserver, seconds: 300}
  backup.being-restored: {name: 20260131-093005-250}
  backup.needed-by-later: {name: 20260131-093005-250, later: 20260131-093005-251}
  ca.change-unfinished: {phase: trust, state: paused, next: [switch, undo]}
  ca.no-rotation: {}
  ca.rotation-elsewhere: {}
  ca.not-extendable: {current: '2030-01-01', limit: '2030-01-01', limitedBy: parent}
  ca.no-etcd-key: {}
  ca.unmanaged-nodes: {nodes: [gpu-1], phase: trust}
  ca.node-skipped: {}
  ca.pods-not-restarted: {names: [shop/operator-7d4b9-x2k8p], count: 1}
  ca.token-secrets: {names: [ci/deployer-token], count: 1}
  ca.not-listed: {objects: pods}
  ca.old-kubeconfigs: {users: [alice]}
  diagnostics.no-api: {}
  diagnostics.no-pod: {pod: shop/web-0}
  logs.not-found: {log: shop/web-0}
  logs.no-previous: {log: shop/web-0/web}
  logs.several-containers: {pod: shop/web-0, containers: [web, proxy]}
  move.list: {line: 3, fault: not-an-address, found: 10.78.0.300}
  move.nothing: {}
  move.duplicate: {address: 10.78.0.11, names: [m1, m2]}
  move.unsupported: {reason: endpoint-hosts}
  move.still-running: {}
  move.wrong-host: {address: 10.78.0.11, node: m2}
  move.unknown-host: {address: 10.78.0.11, by: key}
  move.master-missing: {}
  move.worker-missing: {nodes: [w2]}
  move.skipped: {}
  move.file-unreadable: {path: /var/lib/kubelet/kubeadm-flags.env}
  move.unfinished: {addresses: [10.78.0.11, 10.78.0.12, 10.78.0.13]}
  move.no-majority: {hosts: [m2, m3], masters: 3}
  move.balancer: {address: 10.78.0.5, masters: [10.78.0.11, 10.78.0.12, 10.78.0.13]}
  move.custom-network: {}
  move.old-settings: {settings: ['time: 10.77.0.1']}
  move.old-objects: {objects: ['PersistentVolume data: 10.77.0.40'], count: 1, path: prod.barque/exports/old-addresses.txt}
  move.extends-cas: {}
  move.unmanaged-nodes: {nodes: [gpu-1]}
  move.search-incomplete: {}
  move.endpoint-unsupported: {reason: port}
  move.in-progress: {changes: ['m2: 10.77.0.12 → 10.77.0.112']}
  move.node-unavailable: {needs: masters}
  move.remove-old-address: {address: 10.77.0.12, role: master}
  move.old-endpoint-kept: {address: 10.77.0.5}
  move.unmanaged-kubelets: {nodes: [gpu-1], url: https://10.77.0.6:6443}
  leave.endpoint-not-updated: {}
  leave.successor-unfit: {nodes: [m2]}
  leave.not-ready: {}
  restore.newer-version: {part: Kubernetes, backup: 1.37.3, runs: 1.36.8}
  restore.older-version: {name: 20260131-093005, backup: 1.36.8, runs: 1.37.3}
  restore.other-bundle: {backup: 1.35.12, bundle: 1.36.8}
  restore.way-back: {name: 20260131-093005, version: 1.36.8}
  restore.keeps-version: {backup: 1.36.4, runs: 1.36.8}
  upgrade.dropped-setting: {name: EtcdLearnerMode, path: merge.kubeadm.cluster.featureGates, version: '1.33'}
  upgrade.changed-settings: {paths: [merge.kubeadm.cluster.apiServer.extraArgs.runtime-config]}
  upgrade.unapplied-settings: {paths: [merge.kubeadm.kubeProxy.mode]}
  upgrade.apply-afterwards: {}
  upgrade.apply-unfinished: {paths: [hardening]}
  upgrade.kubelet-extra-args: {kind: flag, name: pod-infra-container-image, path: /etc/default/kubelet, version: '1.35'}
  upgrade.unmanaged-nodes: {nodes: [gpu-1 (v1.36.8)], images: [registry.k8s.io/kube-proxy:v1.37.3]}
  upgrade.own-image: {name: coredns, images: [example.com/coredns:1.14-ldap], bundled: registry.k8s.io/coredns/coredns:v1.14.6}
  upgrade.alpha-objects: {api: scheduling.k8s.io/v1alpha2, resources: [podgroups], version: '1.37'}
  upgrade.selinux-mount: {nodes: [w1, w2]}
  upgrade.window-blocked: {count: 2}
  upgrade.still-staged: {}
  health.director: {missing: [m2]}
  leave.local-images: {images: [site.example/billing:4.2]}
  leave.several-budgets: {pods: ['default/web-1 (web, frontend)']}
  leave.stuck-pods: {pods: [default/web-1 (example.com/cleanup)]}
  leave.long-grace: {pods: [default/queue-0 (900 s)], seconds: 600}
  leave.held-up: {pods: [default/web-1], budgets: [], seconds: 600, overlapping: ['default/web-1 (web, frontend)'], finalizers: [example.com/cleanup]}
  node.stays-cordoned: {nodes: [w2]}
  node.workloads-unavailable: {node: w1, amiss: ['fewer-ready: StatefulSet shop/db 1/2'], seconds: 600}
  cluster.unready-pods: {pods: [kube-system/agent-x7k2p (CrashLoopBackOff)], count: 1}
  build.resource-pulls: {source: shop.yaml, objects: [Database orders]}
  build.chart-namespace: {chart: shop, namespace: shop}
  check.ipv6-disabled: {nics: [all]}
  check.ipv6-address: {nic: eth0, address: '', found: []}
  check.ipv6-dynamic: {address: fd00:10::11}
  check.ipv6-routes: {nics: [eth0], routes: [::/0 (eth0)]}
  check.ipv6-unreachable: {between: [m1 → w1]}
  check.ipv6-duplicate: {address: fd00:10::11, nodes: [m1, m2]}
  check.merge-owned: {path: merge.kubeadm.cluster.imageRepository, settings: [registry]}
  check.merge-cgroup-driver: {path: merge.kubeadm.kubelet.cgroupDriver, other: SystemdCgroup}
  check.merge-removed: {path: merge.kubeadm.cluster.scheduler.extraArgs, kind: flag, name: address, version: '1.30', instead: bind-address}
  check.merge-foreign-gate: {path: merge.kubeadm.cluster.featureGates, name: NodeSwap}
  check.merge-type: {path: merge.kubeadm.kubelet.maxPods, type: integer}
  check.merge-unknown: {path: merge.kubeadm.cluster.apiServer.extraArgs, kind: flag, name: event-tl, version: '1.34', instead: event-ttl}
  check.merge-field: {path: merge.kubeadm.kubelet.maxPod, version: '1.34', instead: merge.kubeadm.kubelet.maxPods}
  check.merge-document: {path: merge.kubeadm.cluster, kind: KubeletConfiguration, instead: merge.kubeadm.kubelet}
  check.merge-containerd: {path: merge.containerd.plugins.io.containerd.grpc.v1.cri.sandbox_image, instead: ''}
  check.merge-eviction: {path: merge.kubeadm.kubelet.evictionHard, defaults: ['nodefs.available: 10%']}
  check.merge-serving-certificates: {path: merge.kubeadm.kubelet.serverTLSBootstrap}
  check.merge-max-pods: {path: merge.kubeadm.kubelet.maxPods, pods: 400, prefix: 24, addresses: 253}
  check.merge-not-mounted: {path: merge.kubeadm.cluster.scheduler.extraArgs.config, volumes: merge.kubeadm.cluster.scheduler.extraVolumes}
  document.no-host: {}
  document.not-deployed: {}
  document.check-timeout: {seconds: 63}
  spec.dual-stack-off: {path: network.podSubnetV6, value: fd00:10:244::/56}
  spec.dual-stack-cni: {path: network.dualStack, cni: canal, supported: [flannel, calico]}
