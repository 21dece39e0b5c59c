package io.raftwood.server.client.port;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.xnio.XnioIoThread;
import org.xnio.channels.StreamSinkChannel;

/**
 * Runs a task once its I/O thread has served the sockets that are ready now. XNIO runs all ordinary
 * tasks before it looks at its sockets again. Thread-safe.
 */
final class SelectorRound implements Executor {
  private final XnioIoThread thread;
  private final Executor tasks;

  /** Always writable, so the next round reports it if asked. It closes with the thread. */
  private final StreamSinkChannel emptyPipe;

  private List<Runnable> waiting = new ArrayList<>();

  /** {@code tasks} runs ordinary tasks on {@code thread}. */
  SelectorRound(XnioIoThread thread, Executor tasks) throws IOException {
    this.thread = thread;
    this.tasks = tasks;
    emptyPipe = thread.createHalfDuplexPipe(thread).getRightSide();
    emptyPipe.getWriteSetter().set(pipe -> selected());
  }

  @Override
  public void execute(Runnable task) {
    thread.execute(() -> {
      waiting.add(task);
      emptyPipe.resumeWrites();
    });
  }

  private void selected() {
    emptyPipe.suspendWrites();
    List<Runnable> due = waiting;
    waiting = new ArrayList<>();
    // Queued twice, to follow the tasks of the sockets that come later in this round.
    tasks.execute(() -> due.forEach(tasks::execute));
  }
}
