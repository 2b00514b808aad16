# The sixty resources of ../batch.ts, which are all in place. Variables: directory, files, keys, services.
- name: Sixty steps
  hosts: all
  tasks:
    - name: A directory
      file: { path: '{{ directory }}', state: directory, mode: '0755' }
    - name: Files
      copy: { content: '{{ item.content }}', dest: '{{ item.path }}', mode: '0644' }
      loop: '{{ files }}'
    - name: Kernel settings
      command: sysctl -n {{ item }}
      loop: '{{ keys }}'
      changed_when: false
    - name: Services
      systemd: { name: '{{ item }}', state: started }
      loop: '{{ services }}'
