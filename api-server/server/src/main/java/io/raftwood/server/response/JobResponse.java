package io.raftwood.server.response;

import io.raftwood.admin.JobProgress;
import java.util.List;

/** The response of a check or snapshot that is still running. */
public record JobResponse(String job, List<JobProgress.Replica> pending) {}
