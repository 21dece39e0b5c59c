package io.raftwood.cluster.formation;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.peer.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The founding agreement of a cluster: its initial nodes, each with its incarnation. The nodes
 * agree on it once, before any of them votes. Everything else about a new cluster follows from it.
 *
 * @param dataGroups the number of data groups, 1..{@link InitialPlacement#SLOTS}
 * @param members in the order of hustdb's peer numbers; 1..{@link FormationPlan#NODES_MAX}, names
 *     distinct
 */
public record Formation(int dataGroups, List<Member> members) {
  private static final int CLUSTER_ID_BYTES = 16;

  public Formation {
    members = List.copyOf(members);
    FormationPlan.check(dataGroups, members.stream().map(Member::name).toList());
  }

  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** This formation without incarnations, as the configuration files state it. */
  public FormationPlan plan() {
    return new FormationPlan(
        dataGroups,
        members.stream()
            .map(member -> new FormationPlan.Node(member.name(), member.http(), member.raft()))
            .toList());
  }

  /**
   * The cluster's id, 32 hexadecimal digits: the beginning of a SHA-256 over the {@code
   * name:incarnation} pairs in name order and the number of data groups, one a line.
   */
  public String clusterId() {
    String text =
        members.stream()
            .sorted(Comparator.comparing(Member::name))
            .map(member -> member.name() + ":" + member.incarnation() + "\n")
            .collect(Collectors.joining("", "", "groups:" + dataGroups + "\n"));
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] hash = digest.digest(text.getBytes(StandardCharsets.UTF_8));
      return Bytes.wrap(hash).slice(0, CLUSTER_ID_BYTES).toHex();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /**
   * One initial node.
   *
   * @param name stable, 1..64 characters of {@code [A-Za-z0-9_.-]}
   * @param http where clients reach it
   * @param raft where the other nodes reach it
   * @param incarnation 32 lower-case hexadecimal digits
   */
  public record Member(String name, NodeAddress http, NodeAddress raft, String incarnation) {
    public Member {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
    }
  }
}
