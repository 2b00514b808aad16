# The README's commands against the real upstreams: builds the default bundle, and deploys it over SSH to the runner as a one-node cluster.
# It runs every week, because upstreams change without a commit here.
name: deploy
on:
  schedule: [{ cron: '17 3 * * 1' }]
  workflow_dispatch:
permissions: { contents: read }
defaults: { run: { shell: bash } }
jobs:
  one-node:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with: { persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: '22' }
      - name: Install Barque
        run: npm install -g "./$(npm pack --silent)"
      - name: Make the runner a bare server
        run: |
          sudo systemctl disable --now docker.socket docker.service containerd.service
          # Docker's policy and Podman's network; the SDKs take the disk space that the preflight checks ask for
          sudo iptables -P FORWARD ACCEPT
          sudo rm -rf /etc/cni/net.d /usr/local/lib/android /usr/share/dotnet
          sudo apt-get update
          sudo apt-get install -y openssh-server
          sudo systemctl start ssh
      - name: Create a login
        run: |
          ssh-keygen -q -t ed25519 -N '' -f ssh.key
          sudo useradd --create-home --shell /bin/bash ops
          sudo -u ops mkdir -m 700 /home/ops/.ssh
          sudo install -o ops -m 600 ssh.key.pub /home/ops/.ssh/authorized_keys
          echo 'ops ALL=(ALL) NOPASSWD: ALL' | sudo tee /etc/sudoers.d/ops
          (umask 077 && jq -n --rawfile key ssh.key '{"ssh-key": $key}' > secrets.json)
      - name: Build the bundle
        run: |
          barque bundle keygen ours
          barque bundle build --key ours.key -o site.barque
          barque bundle trust ours.pub
      # in place of `barque spec new`, which asks questions
      - name: Write the spec
        run: |
          version=$(barque bundle inspect site.barque --json | jq -r .kubernetes)
          address=$(ip -json route show default | jq -r '.[0].prefsrc')
          cat > prod.yaml <<EOF
          apiVersion: barque/v1
          kind: Cluster
          name: prod
          kubernetes: { version: $version }
          endpoint: { kind: node-local }
          access: { user: ops, auth: { kind: key, secret: ssh-key }, become: { kind: sudo } }
          nodes:
            - { name: master01, address: $address, roles: [master, worker] }
          EOF
          barque spec check prod.yaml
      - run: barque plan -f prod.yaml -b site.barque --secrets secrets.json --yes
      - run: barque apply -f prod.yaml -b site.barque --secrets secrets.json --yes
      - run: barque verify -w prod.barque --secrets secrets.json
      - name: Show the logs of the node
        if: failure()
        run: sudo journalctl --no-pager --lines=500 --unit=kubelet --unit='barque-*'
