package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.HERE;
import static io.raftwood.it.operations.ConsoleOnCluster.MARKUP;
import static io.raftwood.it.operations.ConsoleOnCluster.batch;
import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.nothingRan;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static io.raftwood.it.operations.ConsoleOnCluster.redis;
import static io.raftwood.it.operations.ConsoleOnCluster.save;
import static io.raftwood.it.operations.ConsoleOnCluster.value;
import static io.raftwood.it.operations.ConsoleOnCluster.visit;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The steps of {@link ConsoleIT} that find and change tables and trees in database 6. */
interface ConsoleTableSteps {
  @Test
  @Order(16)
  default void aHashIsMadeEditedAndDeleted() throws IOException {
    newTable("stock", "H", "pear");
    browser.type("textarea", "3");
    browser.type("[name=ttl]", "7200");
    browser.press("Save");
    assertThat(value("pear")).isEqualTo("3");
    browser.type("textarea", "4");
    save();
    browser.awaitText("pear\t4\t");
    assertThat(post("/db/6/range?tb=stock", "")).containsPattern("\"val\":\"NA==\".*\"ttl\":7[12]");

    // The field has the version and the value that the form has loaded, but it is another one.
    batch(
        6,
        3,
        i ->
            "'call':'%s','tb':'stock','key':'pear'%s"
                .formatted(i == 0 ? "hdel" : "hset", i == 0 ? "" : ",'val':'4'"));
    browser.type("textarea", "5");
    browser.press("Save");
    browser.awaitText("changed by someone else");
    assertThat(post("/db/6/hget?tb=stock&key=pear", "")).isEqualTo("4");

    batch(6, 1000, i -> "'call':'hset','tb':'stock','val':'v','key':'fig" + i + "'");
    browser.press("Delete table");
    browser.awaitText("New table");
    assertThat(post("/db/6/range?tb=stock&count=true", "")).contains("\"count\":0");
  }

  @Test
  @Order(16)
  default void aSetIsSearchedAndEdited() throws IOException {
    newTable("tags", "S", "red");
    browser.press("Save");
    batch(6, 150, i -> "'call':'sadd','tb':'tags','body':'old:" + i + "'");
    browser.press("New member");
    browser.type("[name=key]", "red");
    browser.press("Save");
    browser.awaitText("already exists");
    browser.type("[name=key]", "tan & 100%");
    save();
    browser.type("[name=ttl]", "600");
    save();
    assertThat(
            new PlainHttp(cluster)
                .ask(HERE, "POST", "/db/6/sismember?tb=tags", "", "tan & 100%")
                .header("Ttl"))
        .isPresent();
    browser.press("Delete");
    browser.awaitText("Deleted");
    search("old:14");
    browser.press("Count");
    assertThat(browser.awaitText("11 members")).doesNotContain("old:139");
    browser.press("Delete these members");
    browser.awaitText("No member has this prefix.");
    assertThat(post("/db/6/range?tb=tags&count=true", "")).contains("\"count\":140");
  }

  @Test
  @Order(16)
  default void aSortedSetIsReadFromTheTopSearchedAndEdited() throws IOException {
    batch(6, 150, i -> "'call':'zadd','tb':'board','key':'m%d','score':%d".formatted(i, i));
    visit("tables?db=6&tb=board&order=highest");
    browser.awaitText("0\tm149\t149");
    search("m7");
    assertThat(value("m77")).isEqualTo("77");
    browser.awaitText("rank 77");
    browser.type("textarea", "1.5");
    browser.press("Save");
    browser.awaitText("The score is a whole number.");
    browser.type("textarea", "-9007199254740993");
    save();
    browser.awaitText("rank 0");
    assertThat(post("/db/6/zscore?tb=board&key=m77", "")).isEqualTo("-9007199254740993");
    browser.press("Delete");
    browser.awaitText("Deleted");
    browser.press("New member");
    browser.type("[name=key]", "m7 again");
    browser.type("textarea", "12");
    save();
    assertThat(post("/db/6/zscore?tb=board", "m7 again")).isEqualTo("12");
    assertThat(post("/db/6/range?tb=board&count=true", "")).contains("\"count\":150");
  }

  @Test
  @Order(16)
  default void aTreeIsMadeSearchedEditedAndDeleted() throws IOException {
    visit("trees?db=6");
    browser.press("New tree");
    browser.type("[name=tree]", "große Äste");
    browser.press("Save");
    browser.press("New key");
    browser.type("[name=key]", "a+b");
    browser.type("textarea", "first");
    save();
    String tree = "tree_id=gro%C3%9Fe%20%C3%84ste";
    load(tree, 5000);
    search("k4321");
    assertThat(value("k4321")).isEqualTo("v");
    browser.type("textarea", "1 + 1 & ü");
    save();
    assertThat(post("/db/6/dt/get", tree + "&key=k4321")).contains("\"1 + 1 & ü\"");
    post("/db/6/dt/put", tree + "&key=k4321&value=theirs");
    browser.press("Delete");
    browser.awaitText("changed by someone else");
    search("k");
    browser.press("Count");
    browser.awaitText("5,000 keys");
    browser.press("Delete these keys");
    browser.awaitText("Deleted");
    search("");
    assertThat(value("a+b")).isEqualTo("first");
    browser.press("Delete");
    browser.awaitText("No keys.");
    browser.press("Delete tree");
    browser.awaitText("New tree");
    assertThat(post("/db/6/dt/info", tree)).contains("no such tree");
  }

  @Test
  @Order(16)
  default void oneDescendsFromTheSizesThroughATreesNodesToAKeyAndBack() throws IOException {
    String root = JSON.parseObject(post("/db/6/dt/create", "tree_id=deep")).getString("data");
    load("tree_id=deep", 5000);
    post("/db/6/dt/casmetaprop", "node_id=" + root + "&prop_name=owner&value=" + MARKUP);
    visit("sizes?db=6&separator=:");
    browser.press("deep");
    browser.press("Structure");
    browser.awaitText("owner\t" + MARKUP);
    nothingRan();
    for (int depth = 2; depth <= 3; depth++) {
      browser.await(
          "document.querySelector('.level:nth-child(%d) a:last-child').click() ?? true"
              .formatted(depth));
    }
    String first =
        browser.await(
            "document.querySelector('.level:nth-child(3) [aria-current] .text').textContent");
    browser.awaitText("From “" + first + "” to the last key");
    assertThat(browser.await("document.querySelector('h3 + p a').textContent")).isEqualTo(first);
    browser.forgetHistory();
    browser.press("k4999");
    browser.await("document.querySelector('textarea').value === 'v'");
    browser.run("history.back()");
    browser.awaitText("Leaf ");
  }

  @Test
  @Order(16)
  default void theWatchFollowsWhatTheListShows() throws IOException {
    visit("keys?db=0&prefix=seen:");
    browser.press("Watch changes");
    browser.awaitText("Watching.");
    redis("SET seen:string v\nHSET seen:hash f v");
    assertThat(browser.awaitText("seen:hash")).contains("seen:string");
    visit("keys?db=6&type=hash&match=u*:[a-c]%3F");
    browser.press("Watch changes");
    browser.awaitText("Watching.");
    redis("HSET u0:a0 f v\nSELECT 6\nHSET u1:d1 f v\nSET u2:a2 v\nHSET u3:x:b3 f v");
    assertThat(browser.awaitText("u3:x:b3")).doesNotContain("u0:", "u1:", "u2:");
  }

  private static void newTable(String name, String type, String key) {
    visit("tables?db=6");
    browser.press("New table");
    browser.type("[name=tb]", name);
    browser.type("[name=made]", type);
    browser.type("[name=key]", key);
  }

  private static void search(String prefix) {
    browser.type("[name=prefix]", prefix);
    browser.press("Show");
  }

  private static void load(String tree, int count) throws IOException {
    String lines =
        IntStream.range(0, count).mapToObj("k%04d\tv\n"::formatted).collect(Collectors.joining());
    assertThat(post("/db/6/dt/load?" + tree, lines)).contains("success");
  }
}
