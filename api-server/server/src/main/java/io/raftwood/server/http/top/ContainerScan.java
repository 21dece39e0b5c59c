package io.raftwood.server.http.top;

import io.raftwood.admin.LimitAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.raft.RequestOptions;
import io.raftwood.top.ContainerSizes;
import io.raftwood.top.Subject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lists tables and trees with their sizes, a page in each step. A failed step can be repeated. */
final class ContainerScan {
  private final Pages pages;
  private final Bytes prefix;
  private final Deque<Integer> unlisted;
  private final ContainerSizes tables = new ContainerSizes();
  private final ContainerSizes trees = new ContainerSizes();
  private Bytes after = Bytes.EMPTY;
  private boolean served;

  /** Like {@link LimitAdmin#sizes}. */
  @FunctionalInterface
  interface Pages {
    CompletableFuture<Optional<SizeListing.Page>> read(SizeListing listing, RequestOptions options);
  }

  ContainerScan(SizeScan.Job job, Pages pages) {
    this.pages = pages;
    prefix = job.prefix();
    unlisted = new ArrayDeque<>(job.databases().numbers());
  }

  /** Empty before the first page, and below the feature level that has such pages. */
  Optional<ContainerSizes> tables() {
    return served ? Optional.of(tables) : Optional.empty();
  }

  Optional<ContainerSizes> trees() {
    return served ? Optional.of(trees) : Optional.empty();
  }

  boolean isDone() {
    return unlisted.isEmpty();
  }

  CompletableFuture<Void> step(RequestOptions options) {
    return pages
        .read(new SizeListing(unlisted.element(), prefix, after), options)
        .thenAccept(page -> page.ifPresentOrElse(this::listed, unlisted::clear));
  }

  private void listed(SizeListing.Page page) {
    served = true;
    for (SizeListing.Entry entry : page.entries()) {
      Subject.Kind kind = entry.tree() ? Subject.Kind.TREE : Subject.Kind.TABLE;
      Subject subject = new Subject(kind, unlisted.element(), entry.name());
      (entry.tree() ? trees : tables)
          .add(new ContainerSizes.Row(subject, entry.count(), entry.bytes(), entry.estimated()));
    }
    if (page.more()) {
      after = page.entries().getLast().position();
    } else {
      after = Bytes.EMPTY;
      unlisted.remove();
    }
  }
}
