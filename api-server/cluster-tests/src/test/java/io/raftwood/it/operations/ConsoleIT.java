package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Each screen of the console in Chromium, on three processes. The leader dies in the middle and
 * returns at the end. The steps of all screens share that cluster, and so one order. Without
 * Chromium the test is skipped.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT extends ConsoleOnCluster
    implements ConsoleOverviewSteps,
        ConsoleKeySteps,
        ConsoleAdminSteps,
        ConsoleObjectSteps,
        ConsoleSaveSteps,
        ConsoleTableSteps,
        ConsoleShellSteps {
  @Test
  @Order(17)
  void aReaderSeesEverythingAndChangesNothing() throws Exception {
    redis("HSET guarded f v");
    Path password = Files.writeString(directory.resolve("password"), "a long password");
    for (String user : List.of("keeper --role admin", "reader --role read")) {
      new CommandsHere(cluster).run("user add " + user + " --new-password-file " + password).ok();
    }
    cluster.stop(2);
    Path config = cluster.node(2).config();
    Files.writeString(config, Files.readString(config).replace("auth:", "auth:\n  enabled: true"));
    cluster.launch(2);
    Await.until(
        "n3 knows the user",
        ProcessCluster.READY_LIMIT,
        () ->
            new PlainHttp(cluster).status(2, "GET", "/redis/keys", "reader:a long password", "")
                == 200);
    browser.open("http://127.0.0.1:" + cluster.node(2).httpPort() + "/console#/keys?key=guarded");
    browser.type("[name=user]", "reader");
    browser.type("[name=password]", "a long password");
    browser.press("Log in");
    assertThat(value("f")).isEqualTo("v");
    assertThat(browser.awaitText("1 field"))
        .doesNotContain("Allow changes", "Save", "Delete", "Add");
    // The node refuses, whatever the page believes.
    browser.await(
        "window.forced || void import('/console/api.js').then(api => window.forced = api.session.changes = true)");
    browser.press("Commands");
    enter("DEL guarded", "run the 'del' command");
    enter("PUBLISH news x", "run the 'publish' command");
    enter("HGET guarded f", "\"v\"");
  }
}
