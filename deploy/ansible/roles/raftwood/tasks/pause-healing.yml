---
# Nodes of two versions hold healing up, but a first node that does not start looks dead. Sets raftwood_healing_paused.
# A pause that an operator has set stays as it is.
- name: Pause healing
  ansible.builtin.shell: |
    healing() { {{ raftwood_release_dir | quote }}/raftwood admin healing "$@" -e {{ raftwood_endpoints | quote }}; }
    case $(healing -o json 2>/dev/null) in
      *pausedUntil*) ;;
      *delayMillis*) healing pause 2h ;;
    esac
  register: raftwood_healing_paused
  environment: "{{ raftwood_environment }}"
  changed_when: false
  failed_when: false
  run_once: true
