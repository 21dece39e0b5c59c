"""Converts the strings that INI inventories and -e NAME=VALUE give. Argument specs validate them, but do not convert.

Ansible's own filter bool will not do: it takes "y", "t" and every typo for false.
"""

import json
import re
from typing import Any

import yaml  # type: ignore[import]
from ansible.module_utils.common.validation import check_type_bool, check_type_dict


def to_bool(value):
    return value is not None and check_type_bool(value if isinstance(value, (int, float)) else str(value))


def to_list(value):
    if isinstance(value, str):
        return yaml.safe_load(value) if value.startswith("[") else value.replace(",", " ").split()
    return list(value or [])


def to_dict(value):
    return check_type_dict(value or {})


def unquote_numbers(value: Any) -> Any:
    """A calculation gives a string before ansible-core 2.19, and a number since. A node reads both alike."""
    if isinstance(value, dict):
        return {key: unquote_numbers(each) for key, each in value.items()}
    is_number = isinstance(value, str) and re.fullmatch(r"-?(0|[1-9][0-9]*)([.][0-9]+)?", value)
    return json.loads(value) if is_number and str(json.loads(value)) == value else value


class FilterModule:
    def filters(self):
        return {
            "raftwood_bool": to_bool,
            "raftwood_list": to_list,
            "raftwood_dict": to_dict,
            "raftwood_unquote_numbers": unquote_numbers,
        }
