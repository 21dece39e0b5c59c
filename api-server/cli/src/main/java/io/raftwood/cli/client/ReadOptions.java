package io.raftwood.cli.client;

import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that reads with a choice of consistency. */
public class ReadOptions extends DataFlags {
  @Option(
      names = "--consistency",
      description =
          "Read consistency: ${COMPLETION-CANDIDATES}. The default is linearizable for trees, and"
              + " lease for records. Only local works without a leader.")
  private Optional<Consistency> consistency = Optional.empty();

  @Override
  public ApiRequest request(String path, Target target) {
    return withConsistency(super.request(path, target));
  }

  /** Adds the consistency to a read of records, which without one may fall back to a replica. */
  public ApiRequest withConsistency(ApiRequest request) {
    return request.with("consistency", consistency.orElse(Consistency.lease).name());
  }

  /** A read that has the consistency in its body, as the DT API takes its parameters. */
  public ApiRequest formRequest(String path, Target target) {
    ApiRequest request = super.request(path, target);
    return consistency.map(level -> request.withField("consistency", level.name())).orElse(request);
  }
}
