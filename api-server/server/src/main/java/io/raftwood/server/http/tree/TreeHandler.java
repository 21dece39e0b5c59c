package io.raftwood.server.http.tree;

import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import java.util.List;

/** The four calls of DT on entries: {@code insert delete setcas seek}. Runs on I/O threads. */
public final class TreeHandler {
  private final TreeRequests requests;

  public TreeHandler(TreeRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        requests.route("insert", OutcomeGroup.TREE, this::insert),
        requests.route("delete", OutcomeGroup.TREE, this::delete),
        requests.route("setcas", OutcomeGroup.TREE, this::setCas),
        requests.route("seek", OutcomeGroup.TREE_READ, this::seek));
  }

  private void insert(ApiExchange call) {
    TreeForm form = TreeForm.ofWrite(call);
    requests.write(
        call,
        new TreeCommand.Insert(
            TreeRequests.tree(form),
            TreeRequests.key(form),
            TreeRequests.value(form),
            requests.settings().creation()));
  }

  private void delete(ApiExchange call) {
    TreeForm form = TreeForm.ofComparison(call);
    requests.write(
        call,
        new TreeCommand.Delete(
            TreeRequests.tree(form), TreeRequests.key(form), TreeRequests.oldValue(form)));
  }

  private void setCas(ApiExchange call) {
    TreeForm form = TreeForm.ofComparison(call);
    requests.write(
        call,
        new TreeCommand.SetCas(
            TreeRequests.tree(form),
            TreeRequests.key(form),
            TreeRequests.oldValue(form),
            TreeRequests.value(form),
            requests.settings().creation()));
  }

  private void seek(ApiExchange call) {
    TreeForm form = TreeForm.of(call);
    requests.read(
        call,
        form,
        new TreeQuery.Seek(TreeRequests.tree(form), form.require("key", TreeLimits.KEY_BYTES_MAX)));
  }
}
