package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.open;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The steps of {@link ConsoleIT} on the screens of users, nodes and databases. */
interface ConsoleAdminSteps {
  @Test
  @Order(8)
  default void aUserIsAddedAndRemoved() {
    open("Users");
    browser.awaitText("No certificate");
    browser.awaitText("No scheduled backup is recorded");
    browser.type("[name=name]", "root");
    browser.type("[type=password]", "first-secret");
    browser.press("admin");
    browser.press("Add");
    browser.awaitText("Remove root");
    browser.type("[name=name]", "app");
    browser.type("[type=password]", "second-secret");
    browser.press("Add");
    browser.awaitText("app\tread, write\t");
    browser.press("Remove app");
    browser.await("document.querySelectorAll('tbody tr').length === 1");
  }

  @Test
  @Order(9)
  default void aNodeIsDrainedByAPlanButNotWhileAnotherIsDown() throws IOException {
    open("Nodes");
    browser.press("Drain n3");
    browser.press("Plan with fewer voters");
    browser.awaitText("data-0 would lose its quorum");
    cluster.start(0);
    browser.awaitText("data-0\tn1\tn1, n2, n3\t1\tsettled");
    // Any group may still be settling; a refusal has changed nothing.
    Await.until("n3 is drained", ProcessCluster.READY_LIMIT, () -> drain().contains("accepted"));
    browser.awaitText("data-0\tn1\tn1, n2\t0\tsettled");
    browser.awaitText("Undrain n3");
  }

  @Test
  @Order(10)
  default void aGroupShowsItsPinnedDatabases() throws IOException {
    post("/admin/databases/pin?database=14&slot=0", "");
    open("Nodes");
    assertThat(browser.awaitText("\t14\tn")).contains("Size\tPinned databases\tReplicas");
  }

  @Test
  @Order(10)
  default void aLimitIsSetAndLifted() {
    open("Nodes");
    browser.awaitText("Databases");
    browser.type("[name=limit]", "64");
    browser.press("Set limit");
    assertThat(browser.awaitText("Lift the limit of 1")).contains("MiB, noeviction");
    browser.press("Lift the limit of 1");
    browser.await("!document.body.innerText.includes('Lift the limit')");
  }

  /** What the page says in the end. */
  private static String drain() {
    browser.press("Drain n3");
    browser.press("Plan with fewer voters");
    browser.awaitText("data-0\tn1, n2, n3\tn1, n2\n");
    browser.press("Apply");
    return browser.await("document.querySelector('.plan .good, .plan .bad').textContent");
  }
}
