package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.open;
import static io.raftwood.it.operations.ConsoleOnCluster.openKey;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static io.raftwood.it.operations.ConsoleOnCluster.redis;
import static io.raftwood.it.operations.ConsoleOnCluster.save;
import static io.raftwood.it.operations.ConsoleOnCluster.textOfKey;
import static io.raftwood.it.operations.ConsoleOnCluster.visit;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * The steps of {@link ConsoleIT} in which a save stores what the form shows, once, or says why not.
 */
interface ConsoleSaveSteps {
  String TEN_MINUTES = "\\+OK :(600|5\\d\\d)";

  /** The node that freezes. The others have a majority without it. */
  int FROZEN = 2;

  @Test
  @Order(16)
  default void aNewKeyHasTheTtlOfItsForm() throws IOException {
    for (String type : new String[] {"string", "hash", "ReJSON-RL", "list"}) {
      newKey("timed:" + type, type, "1");
      browser.type("[name=ttl]", "600");
      save();
      assertThat(redis("SELECT 3\nTTL timed:" + type)).as(type).matches(TEN_MINUTES);
    }
    assertThat(redis("SELECT 3\nLRANGE timed:list 0 -1")).isEqualTo("+OK *1 $1 1");
  }

  @Test
  @Order(16)
  default void aDocumentAndItsTtlAreStoredTogether() throws IOException {
    redis("SELECT 3\nJSON.SET settings $ [1]");
    textOfKey("db=3&key=settings");
    browser.type("textarea", "[2]");
    browser.type("[name=ttl]", "600");
    save();
    assertThat(redis("SELECT 3\nJSON.GET settings")).isEqualTo("+OK $3 [2]");
    assertThat(redis("SELECT 3\nTTL settings")).matches(TEN_MINUTES);
  }

  @Test
  @Order(16)
  default void aDoubleClickAddsOneElement() throws IOException {
    redis("SELECT 3\nRPUSH clicked first");
    openKey("db=3&key=clicked");
    browser.press("Add element");
    browser.type("textarea", "second");
    browser.run(
        "{ const save = document.querySelector('.detail .main'); save.click(); save.click(); }");
    browser.awaitText("Saved");
    assertThat(redis("SELECT 3\nLRANGE clicked 0 -1")).isEqualTo("+OK *2 $5 first $6 second");
  }

  @Test
  @Order(16)
  default void aStringOfJsonChangesOnlyWhereItWasEdited() throws IOException {
    for (int db : new int[] {0, 3}) {
      redis("SELECT %d\nSET compact '{\"a\":1,\"b\":[1,2]}'".formatted(db));
      browser.type(
          "textarea", textOfKey("prefix=compact&key=compact&db=" + db).replaceFirst("1", "7"));
      save();
      assertThat(redis("SELECT %d\nGET compact".formatted(db)))
          .isEqualTo("+OK $17 {\"a\":7,\"b\":[1,2]}");
    }
  }

  @Test
  @Order(16)
  default void aNewKeyIsRefusedTheNameOfAList() throws IOException {
    redis("SELECT 3\nRPUSH taken first");
    newKey("taken", "list", "second");
    browser.press("Save");
    assertThat(outcome()).contains("already exists");
    assertThat(redis("SELECT 3\nLLEN taken")).isEqualTo("+OK :1");
    assertThat(typed("textarea")).isEqualTo("second");
  }

  @Test
  @Order(16)
  default void inputStaysWhileValuesAreHidden() throws IOException {
    redis("SELECT 3\nSET draft old");
    textOfKey("db=3&key=draft");
    browser.type("textarea", "typed");
    browser.press("Hide values");
    browser.awaitText("Values are hidden.");
    browser.press("Hide values");
    assertThat(typed("textarea")).isEqualTo("typed");
  }

  @Test
  @Order(16)
  default void aRefusedUserStaysInItsForm() {
    open("Users");
    browser.type("[name=name]", "no name");
    browser.type("[type=password]", "a long password");
    browser.press("Add");
    String refusal = browser.await("document.querySelector('[role=alert]').textContent");
    assertThat(typed("[name=name]")).isEqualTo("no name");
    assertThat(typed("[type=password]")).isEqualTo("a long password");
    assertThat(refusal).contains("is not valid").doesNotContain("malformed-parameter");
  }

  @Test
  @Order(16)
  default void aFrozenNodeIsNotCalledHealthy() throws Exception {
    visit(FROZEN, "");
    browser.awaitText("Leader: n");
    cluster.pause(FROZEN);
    try {
      assertThat(browser.awaitText("The node is not responding."))
          .contains("State unknown", "Open the console of another node")
          .doesNotContain("Leader", "follower");
    } finally {
      cluster.resume(FROZEN);
    }
    browser.awaitText("Leader: n");
  }

  @Test
  @Order(16)
  default void aSaveThatAFrozenNodeHasSwallowedIsRepeatedAndCountsOnce() throws Exception {
    post("/db/3/hset?tb=frozen&key=f", "old");
    visit(FROZEN, "tables?db=3&tb=frozen&type=H&key=f");
    browser.type("textarea", "new");
    cluster.pause(FROZEN);
    try {
      // The page's patience is cut short for this one request.
      browser.run("window.real = setInterval; window.setInterval = then => real(then, 500)");
      browser.run(
          "document.querySelector('.detail .main').click(); window.said = document.body.innerText");
      assertThat(browser.await("window.said")).contains("Saving ...");
      browser.awaitText("The outcome is unknown.");
      browser.run("window.setInterval = real");
    } finally {
      cluster.resume(FROZEN);
    }
    save();
    assertThat(post("/db/3/range?tb=frozen", "")).contains("\"val\":\"bmV3\",\"ver\":2");
  }

  @Test
  @Order(16)
  default void aSaveWhoseResponseIsLostCountsOnce() throws IOException {
    post("/db/3/hset?tb=lost&key=f", "old");
    visit("tables?db=3&tb=lost&type=H&key=f");
    assertThat(saveTwice("/hset")).contains("Saved");
    assertThat(post("/db/3/range?tb=lost", "")).contains("\"val\":\"bmV3\",\"ver\":2");

    redis("SELECT 3\nRPUSH lost old");
    openKey("db=3&key=lost");
    browser.press("Add element");
    assertThat(saveTwice("revision=")).contains("changed since your last attempt");
    assertThat(redis("SELECT 3\nLRANGE lost 0 -1")).isEqualTo("+OK *2 $3 old $3 new");
  }

  /** Loses the first response to a request with {@code target}; what the second save comes to. */
  private static String saveTwice(String target) {
    browser.type("textarea", "new");
    browser.run(
        """
        const real = fetch;
        window.fetch = async (path, options) => {
          const answer = await real(path, options);
          if (!path.includes('%s')) return answer;
          await answer.text();
          window.fetch = real;
          throw new TypeError('lost');
        }\
        """
            .formatted(target));
    browser.press("Save");
    assertThat(outcome()).contains("The outcome is unknown.");
    browser.press("Save");
    return outcome();
  }

  private static void newKey(String name, String type, String value) {
    openKey("db=3");
    browser.press("New key");
    browser.type("[name=key]", name);
    browser.type("[name=made]", type);
    browser.type("textarea", value);
  }

  private static String outcome() {
    return browser.await("document.querySelector('.message .good, .message .bad').textContent");
  }

  private static String typed(String selector) {
    return browser
        .await("'=' + document.querySelector('%s').value".formatted(selector))
        .substring(1);
  }
}
