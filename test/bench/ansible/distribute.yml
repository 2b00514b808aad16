# Variable: blobs, a directory on this machine.
- name: Send files
  hosts: all
  strategy: free
  tasks:
    - name: Files
      copy: { src: '{{ blobs }}/', dest: /var/tmp/copy/ }
