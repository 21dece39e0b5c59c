package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The calls of DT on tree nodes: {@code getroot getdownnodes getupnode getmetaprop casmetaprop},
 * and the extension {@code node}. Runs on I/O threads.
 */
public final class TreeNodeHandler {
  private final TreeRequests requests;

  public TreeNodeHandler(TreeRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        requests.route("getroot", OutcomeGroup.TREE_READ, this::getRoot),
        requests.route(
            "getdownnodes",
            OutcomeGroup.TREE_READ,
            call -> read(call, TreeQuery.GetDownNodes::new)),
        requests.route(
            "getupnode", OutcomeGroup.TREE_READ, call -> read(call, TreeQuery.GetUpNode::new)),
        requests.route("node", OutcomeGroup.TREE_READ, this::node),
        requests.route("getmetaprop", OutcomeGroup.TREE_READ, this::getMetaProp),
        requests.route("casmetaprop", OutcomeGroup.TREE, this::casMetaProp));
  }

  private void getRoot(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.read(call, form, new TreeQuery.GetRoot(TreeRequests.tree(form)));
  }

  private void read(ApiExchange call, Function<NodeId, TreeQuery> query) {
    TreeForm form = TreeForm.of(call);
    TreeRequests.withNode(
        call, TreeRequests.node(form), node -> requests.read(call, form, query.apply(node)));
  }

  private void node(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    TreeRequests.withNode(
        call,
        TreeRequests.node(form),
        node -> requests.readLong(call, form, new TreeQuery.GetNode(node)));
  }

  private void getMetaProp(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    Bytes name = propertyName(form);
    TreeRequests.withNode(
        call,
        TreeRequests.node(form),
        node -> requests.read(call, form, new TreeQuery.GetMetaProp(node, name)));
  }

  private void casMetaProp(ApiExchange call) {
    TreeForm form = TreeForm.ofComparison(call);
    Optional<NodeId> node = TreeRequests.node(form);
    Bytes name = propertyName(form);
    if (TreeLimits.isSystemProperty(name)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "prop_name");
    }
    Optional<Bytes> expected = form.oldValue(TreeLimits.PROPERTY_VALUE_BYTES_MAX);
    Bytes value = form.require("value", TreeLimits.PROPERTY_VALUE_BYTES_MAX);
    TreeRequests.withNode(
        call,
        node,
        known -> requests.write(call, new TreeCommand.CasMetaProp(known, name, expected, value)));
  }

  private static Bytes propertyName(TreeForm form) {
    return form.requireSome("prop_name", TreeLimits.PROPERTY_NAME_BYTES_MAX);
  }
}
