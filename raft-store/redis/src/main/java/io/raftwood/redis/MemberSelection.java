package io.raftwood.redis;

import io.raftwood.bytes.Bytes;

/**
 * A range query on one sorted set.
 *
 * @param backward whether the greatest member comes first
 * @param offset how many members to skip; negative = all
 * @param limit the most members to return; negative = no limit
 */
public record MemberSelection(
    Bytes key, MemberRange range, boolean backward, long offset, long limit) {}
