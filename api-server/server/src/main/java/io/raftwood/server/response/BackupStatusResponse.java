package io.raftwood.server.response;

import java.util.Optional;

/** The response of {@code /admin/backup/status}, and of the requests that change it. */
public record BackupStatusResponse(
    Optional<String> completed, Optional<String> due, boolean overdue) {}
