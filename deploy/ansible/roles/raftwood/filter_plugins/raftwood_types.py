"""Converts the strings that INI inventories and -e NAME=VALUE give. Argument specs validate them, but do not convert.

Ansible's own filter bool will not do: it takes "y", "t" and every typo for false.
"""

from io import StringIO

from ansible.module_utils.common.validation import check_type_bool, check_type_dict
from ansible.module_utils.common.yaml import yaml_load


def to_bool(value):
    return value is not None and check_type_bool(value if isinstance(value, (int, float)) else str(value))


def to_list(value):
    if isinstance(value, str):
        return yaml_load(StringIO(value)) if value.startswith("[") else value.replace(",", " ").split()
    return list(value or [])


def to_dict(value):
    return check_type_dict(value or {})


class FilterModule:
    def filters(self):
        return {"raftwood_bool": to_bool, "raftwood_list": to_list, "raftwood_dict": to_dict}
