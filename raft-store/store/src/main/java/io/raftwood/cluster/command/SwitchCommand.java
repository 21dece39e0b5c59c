package io.raftwood.cluster.command;

/** A command that turns on what an upgrade leaves off. */
public sealed interface SwitchCommand extends ClusterCommand {
  /** Turns healing and JSON on in a new cluster, unless healing has been turned on or off. */
  record AdoptDefaults() implements SwitchCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.adoptDefaults(this);
    }
  }

  /** Shows or hides the commands of JSON. */
  record SetJson(boolean on) implements SwitchCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setJson(this);
    }
  }
}
