# The steps of ../straight-line with external etcd, by Ansible's own modules. A second run changes nothing.
# Variables: kube (its version), vip, offline (the programs, images.tar, flannel.yaml), work (an empty directory on this machine).
- name: Prepare every node
  hosts: all
  tasks:
    - name: Directories
      file: { path: '{{ item }}', state: directory }
      loop: [/opt/cni/bin, /etc/containerd, /root/in]
    - name: Programs
      copy: { src: '{{ offline }}/{{ item }}', dest: '/usr/local/bin/{{ item }}', mode: '0755' }
      loop: [containerd, containerd-shim-runc-v2, ctr, runc]
    - name: Kubernetes
      copy: { src: '{{ offline }}/{{ item }}', dest: '/usr/bin/{{ item }}', mode: '0755' }
      loop: [kubeadm, kubelet, kubectl]
    - name: Network plugins
      copy: { src: '{{ item }}', dest: '/opt/cni/bin/{{ item | basename | replace("cni-", "") }}', mode: '0755' }
      loop: '{{ query("fileglob", offline ~ "/cni-*") | reject("search", "cni-flannel$") }}'
    - name: Configuration and images
      copy: { src: '{{ item.src | default(omit) }}', content: '{{ item.content | default(omit) }}', dest: '{{ item.dest }}' }
      loop:
        - { content: "{{ lookup('template', 'containerd.toml.j2') }}", dest: /etc/containerd/config.toml }
        - { src: containerd.service, dest: /etc/systemd/system/ }
        - { src: kubelet.service, dest: /etc/systemd/system/ }
        - { src: '{{ offline }}/images.tar', dest: /root/in/ }
      register: copied
    - name: Names of the nodes
      blockinfile:
        path: /etc/hosts
        block: |
          {% for node in groups.all %}
          {{ hostvars[node].ansible_host }} {{ node }}
          {% endfor %}
    - name: Forwarding
      command: sysctl -qw net.ipv4.ip_forward=1
      when: copied is changed
    - name: containerd
      systemd: { name: containerd, enabled: true, state: started, daemon_reload: '{{ copied is changed }}' }
    - name: kubelet
      systemd: { name: kubelet, enabled: true }
    - name: Import the images
      command: ctr -n k8s.io images import /root/in/images.tar
      when: copied is changed

- name: etcd and the virtual address
  hosts: master
  vars:
    pki: /etc/kubernetes/pki/etcd
  tasks:
    - name: The CA
      command:
        cmd: openssl req -x509 -newkey rsa:2048 -nodes -keyout ca-key.pem -out ca.pem -subj /CN=etcd-ca -days 3650
        chdir: '{{ work }}'
        creates: ca.pem
      delegate_to: localhost
      run_once: true
    - name: A certificate for each member, and one for the API servers
      command:
        cmd: >-
          openssl req -x509 -CA ca.pem -CAkey ca-key.pem -newkey rsa:2048 -nodes -days 3650 -subj /CN={{ item }}
          -keyout {{ item }}-key.pem -out {{ item }}.pem -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth
          -addext subjectAltName=DNS:{{ item }},IP:127.0.0.1{{ ',IP:' ~ hostvars[item].ansible_host if item in groups.master else '' }}
        chdir: '{{ work }}'
        creates: '{{ item }}.pem'
      loop: '{{ groups.master + ["client"] }}'
      delegate_to: localhost
      run_once: true
    - name: Their directory
      file: { path: '{{ pki }}', state: directory }
    - name: Certificates
      copy: { src: '{{ work }}/{{ item.src }}', dest: '{{ pki }}/{{ item.dest }}', mode: '0600' }
      loop:
        - { src: ca.pem, dest: ca.pem }
        - { src: client.pem, dest: client.pem }
        - { src: client-key.pem, dest: client-key.pem }
        - { src: '{{ inventory_hostname }}.pem', dest: peer.pem }
        - { src: '{{ inventory_hostname }}-key.pem', dest: peer-key.pem }
    - name: etcd's programs
      copy: { src: '{{ offline }}/{{ item }}', dest: '/usr/local/bin/{{ item }}', mode: '0755' }
      loop: [etcd, etcdctl]
    - name: Configuration
      template: { src: '{{ item | basename }}.j2', dest: '{{ item }}' }
      loop: [/etc/systemd/system/etcd.service, /etc/keepalived/keepalived.conf]
      register: written
    - name: Services
      systemd: { name: '{{ item }}', enabled: true, state: started, daemon_reload: '{{ written is changed }}' }
      loop: [etcd, keepalived]

- name: The first master
  hosts: master[0]
  tasks:
    - name: kubeadm's configuration
      template: { src: kubeadm.yaml.j2, dest: /root/in/kubeadm.yaml }
    - name: kubeadm init
      command:
        cmd: kubeadm init --ignore-preflight-errors=SystemVerification --config /root/in/kubeadm.yaml --upload-certs
        creates: /etc/kubernetes/admin.conf
      register: init
    - name: Flannel's manifest
      copy: { src: '{{ offline }}/flannel.yaml', dest: /root/in/ }
      register: manifest
    - name: Flannel
      command: kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /root/in/flannel.yaml
      when: manifest is changed

- name: All other nodes at the same time
  hosts: all:!master[0]
  vars:
    said: '{{ hostvars[groups.master[0]].init.stdout }}'
  tasks:
    - name: kubeadm join
      command:
        cmd: >-
          kubeadm join --ignore-preflight-errors=SystemVerification {{ vip }}:6443
          {{ said | regex_search('--token [^ ]+') }} {{ said | regex_search('--discovery-token-ca-cert-hash [a-z0-9:]+') }}
          {% if 'master' in group_names %}
          --control-plane {{ said | regex_search('--certificate-key [a-f0-9]+') }} --apiserver-advertise-address {{ ansible_host }}
          {% endif %}
        creates: /etc/kubernetes/kubelet.conf

- name: Wait for the cluster
  hosts: master[0]
  tasks:
    - name: Every node and pod is Ready
      command: kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system wait {{ item }} --all --for condition=Ready --timeout 180s
      loop: [node, pod]
      changed_when: false
