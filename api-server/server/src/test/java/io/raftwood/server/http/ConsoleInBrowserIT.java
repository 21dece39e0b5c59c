package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console as people use it, in Chromium; without one the test is skipped. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleInBrowserIT {
  private static final Bytes KEY = Bytes.utf8("user:1");
  private static final String SCRIPT = "<img src=x onerror=\"document.title='run'\"><b>bold</b>";

  private final OneReplica replica = newest();
  private TestServer server;

  /** Over {@link #replica}, because a conditional write is a transaction. */
  private TestServer writable;

  private Browser browser;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException, InterruptedException {
    browser = Browser.start(directory);
    server = new TestServer(TestServer.settings());
    writable = new TestServer(TestServer.settings(), replica::in);
  }

  private static OneReplica newest() {
    OneReplica made = new OneReplica();
    made.raise(FeatureLevel.NEWEST);
    return made;
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
      server.close();
      writable.close();
    }
  }

  private void open(String screen) {
    open(server, screen);
  }

  private void open(TestServer node, String screen) {
    browser.open("http://127.0.0.1:" + node.port() + "/console#/" + screen);
  }

  /** Stores a key in {@link #writable}, whose listings are those of its own store. */
  private void listed(String key, String parameters) throws IOException {
    writable.ask("POST", "/put?key=" + key + parameters);
    writable.store.record(Bytes.utf8(key), KEY, 1);
  }

  private static String button(String label) {
    return "[...document.querySelectorAll('button')].find(b => b.textContent === '" + label + "')";
  }

  @Test
  void theFirstSentenceSaysWhetherANodeMayFail() {
    open("");
    assertThat(browser.await("document.querySelector('h1.verdict')?.textContent"))
        .isEqualTo("Degraded: n2 is down; cannot lose another node. Leader: n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | n1 | up   | Healthy: tolerates the loss of 2 nodes
          1 | n1 | down | Degraded: n2 is down; still tolerates the loss of 1 node
          0 | n1 | down | Degraded: n2 is down; cannot lose another node
          0 | n1 | up   | No redundancy: the reason
          0 | '' | down | Unavailable: the reason
          """)
  void theHeadlineIsHealthyOnlyIfAllIsWell(int spare, String leader, String state, String text) {
    open("");
    String health =
        """
        {summary: 'No node may fail: the reason.', mayFail: %d, nodes: [{name: 'n2', state: '%s'}],
         groups: [{name: 'data-0', leader: '%s', lacking: {}}]}\
        """
            .formatted(spare, state, leader);
    browser.await("document.querySelector('h1.verdict')");
    browser.run(
        "import('/console/overview.js').then(m => window.said = m.headline(" + health + "))");
    assertThat(browser.await("window.said[1]")).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 502})
  void aProxysPageLeavesTheOutcomeOfAChangeUnknown(int status) {
    open("");
    browser.await("document.querySelector('h1.verdict')");
    browser.run(
        """
        window.fetch = async () => new Response('Please sign in', {status: %d});
        import('/console/api.js').then(api => api.ask({method: 'POST', path: '/del'}))
          .then(() => window.said = 'done', error => window.said = error.message)\
        """
            .formatted(status));
    assertThat(browser.await("window.said")).contains("not from a node", "outcome is unknown");
  }

  @Test
  void aValueIsFoundAndChangedUnlessSomebodyElseChangedIt() throws IOException {
    listed("user:1", "&val=Ada");
    open(writable, "keys");
    browser.await("document.querySelector('summary')?.textContent === 'user:'");
    browser.run("document.querySelector('summary').click()");
    browser.press("1");
    assertThat(browser.await("document.querySelector('textarea')?.value")).isEqualTo("Ada");
    assertThat(browser.await("!" + button("Save"))).isEqualTo("true");
    browser.run("document.querySelector('#session input').click()");
    browser.await(button("Save"));
    browser.type("textarea", "Grace");
    browser.press("Save");
    browser.await("document.querySelector('.detail').textContent.includes('version 2')");
    browser.awaitText("Saved");
    assertThat(writable.ask("GET", "/get?key=user:1").text()).isEqualTo("Grace");
    writable.ask("POST", "/put?key=user:1&val=theirs");
    browser.type("textarea", "mine");
    browser.press("Save");
    assertThat(browser.await("document.querySelector('[role=alert]')?.textContent"))
        .contains("changed by someone else");
    assertThat(writable.ask("GET", "/get?key=user:1").text()).isEqualTo("theirs");
  }

  @Test
  void saveKeepsALongExpiryAndTakesAnEmptyValue() throws IOException {
    listed("licence", "&val=old&expires-in=7776000");
    open(writable, "keys?by=");
    browser.await(button("licence"));
    browser.run(
        "{ const box = document.querySelector('#session input'); box.checked || box.click(); }");
    browser.press("licence");
    browser.await(button("Save"));
    replica.passTime(5000);
    browser.type("textarea", "");
    browser.press("Save");
    browser.await("document.querySelector('.detail').textContent.includes('version 2')");
    assertThat(writable.ask("GET", "/get?key=licence").text()).isEmpty();
    assertThat(writable.ask("GET", "/get?key=licence").header("Ttl")).isEqualTo("7775995");

    browser.type("input[name=ttl]", "31536000");
    browser.press("Save");
    browser.await("document.querySelector('.detail').textContent.includes('version 3')");
    assertThat(writable.ask("GET", "/get?key=licence").header("Ttl")).isEqualTo("31536000");
  }

  @Test
  void aNewKeyDoesNotReplaceAnObjectOfRedis() throws IOException {
    replica.redis(new ObjectWrite.AddMembers(Bytes.utf8("taken"), List.of(KEY)));
    open(writable, "keys");
    browser.press("Allow changes");
    saveNewKey("taken");
    assertThat(browser.await("document.querySelector('.detail [role=alert]')?.textContent"))
        .contains("Redis object, such as a hash, has this name");
    saveNewKey("free");
    browser.awaitText("Saved");
    assertThat(writable.ask("GET", "/exist?key=taken").status()).isEqualTo(404);
    assertThat(writable.ask("GET", "/exist?key=free").status()).isEqualTo(200);
  }

  private void saveNewKey(String name) {
    browser.press("New key");
    browser.type("[name=key]", name);
    browser.press("Save");
  }

  @Test
  void aLateAnswerDoesNotReplaceWhatWasChosenSince() {
    server.store.record(Bytes.utf8("late"), Bytes.utf8("late value"), 1);
    server.store.record(Bytes.utf8("prompt"), Bytes.utf8("prompt value"), 1);
    open("keys?by=");
    browser.await(button("late"));
    browser.run(
        "{ const real = window.fetch; window.fetch = async (path, options) => {"
            + "const answer = await real(path, options);"
            + "if (path.startsWith('/get?key=late')) {"
            + "await new Promise(go => window.go = go);"
            + "setTimeout(() => window.shown = true, 500); }"
            + "return answer; }; }");
    browser.press("late");
    browser.await("window.go");
    browser.press("prompt");
    browser.await("document.querySelector('textarea')?.value === 'prompt value'");
    browser.run("window.go()");
    browser.await("window.shown");
    assertThat(browser.await("document.querySelector('textarea').value")).isEqualTo("prompt value");
  }

  @Test
  void whatIsStoredIsShownAsTextAndNeverRun() {
    server.store.record(Bytes.utf8(SCRIPT), Bytes.utf8(SCRIPT), 1);
    open("keys?prefix=%3C&by=");
    browser.await("document.querySelector('.tree button')");
    browser.run("document.querySelector('.tree button').click()");
    assertThat(browser.await("document.querySelector('textarea')?.value")).isEqualTo(SCRIPT);
    assertThat(browser.await("document.title")).isEqualTo("Keys · Raftwood");
    assertThat(browser.await("String(document.querySelectorAll('main b, main img').length)"))
        .isEqualTo("0");
  }

  @Test
  void treesAreShown() throws IOException {
    try (TreeClient trees = new TreeClient(server)) {
      trees.call("create", "tree_id=fruit");
      trees.call("insert", "tree_id=fruit&key=apple&value=red");
    }
    open("trees");
    browser.await("document.querySelector('td a')?.textContent === 'fruit'");
    browser.run("document.querySelector('td a').click()");
    assertThat(browser.await("document.querySelector('tbody')?.innerText")).isEqualTo("apple\tred");
  }

  @Test
  void changesAreOfferedToWhoMayMakeThem() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestServer guarded = new TestServer(TestServer.settings().with(access))) {
      assertThat(offered(guarded, "root", Role.values())).contains("Allow changes");
      assertThat(offered(guarded, "reader", Role.READ)).doesNotContain("Allow changes");
      assertThat(offered(guarded, "blind", Role.WRITE)).doesNotContain("Allow changes");
    }
  }

  @Test
  void aConfinedUserIsOfferedItsDatabasesOnly() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestServer guarded = new TestServer(TestServer.settings().with(access))) {
      guarded.redis.callIn(2, List.of(Bytes.utf8("set"), Bytes.utf8("cart"), KEY));
      offered(guarded, "root", Role.values());
      browser.run("document.querySelector('#session input').click(); location.hash = '#/users'");
      browser.await("document.querySelector('[name=databases]')");
      browser.type("[name=name]", "shop");
      browser.type("[type=password]", "secret");
      browser.type("[name=databases]", "2, 5");
      browser.press("Add");
      browser.awaitText("2, 5");

      offered(guarded, "shop", Role.READ);
      browser.run("location.hash = '#/keys'");
      browser.awaitText("cart");
      assertThat(browser.await("document.querySelector('[name=db]').textContent")).isEqualTo("25");
      assertThat(browser.await("document.querySelector('#screens').textContent"))
          .contains("Watch", "Tables", "Trees");
      browser.press("Trees");
      browser.awaitText("This database has no trees.");
      assertThat(browser.await("document.querySelector('[name=db]').textContent")).isEqualTo("25");
    }
  }

  @Test
  void aPasswordThatStopsWorkingIsAskedForAndTheInputStays() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestServer guarded = new TestServer(TestServer.settings().with(access), replica::in)) {
      writable.ask("POST", "/put?key=user:2&val=Ada");
      offered(guarded, "root", Role.values());
      browser.press("Allow changes");
      browser.run("location.hash = '#/keys?key=user:2'");
      browser.type("textarea", "Grace");
      guarded.user("root", "another", Role.values());
      browser.press("Save");
      assertThat(browser.awaitText("no longer accepted")).doesNotContain("user:2");
      browser.type("[name=password]", "another");
      browser.press("Log in");
      browser.awaitText("user:2");
      browser.press("Save");
      browser.awaitText("Saved");
      assertThat(writable.ask("GET", "/get?key=user:2").text()).isEqualTo("Grace");
    }
  }

  @Test
  void aReaderIsShownOnlyCommandsThatItMayRunAndLogsOut(@TempDir Path directory)
      throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestServer guarded = new TestServer(TestServer.settings().with(access))) {
      guarded.user("root", "secret", Role.values());
      offered(guarded, "reader", Role.READ);
      browser.press("Nodes");
      browser.awaitText("Raft groups");
      EquivalentCommands commands = new EquivalentCommands(browser, directory);
      assertThat(commands.labels()).containsExactly("Health");
      assertThat(commands.line("Health")).startsWith("curl -u 'reader' ");
      browser.pressAndLoad("Log out");
      assertThat(browser.awaitText("Log in")).doesNotContain("reader", "Nodes");
    }
  }

  @Test
  void backReturnsToTheKeyBefore() {
    List.of("one", "two")
        .forEach(name -> server.store.record(Bytes.utf8("back" + name), Bytes.utf8(name), 1));
    open("keys?prefix=back");
    browser.awaitText("backone");
    browser.forgetHistory();
    for (String name : List.of("one", "two")) {
      browser.press("back" + name);
      browser.await("document.querySelector('textarea').value === '" + name + "'");
    }
    browser.run("history.back()");
    browser.await("document.querySelector('textarea').value === 'one'");
    browser.run("history.back()");
    browser.awaitText("Choose a key");
  }

  @Test
  void aValueIsChangedOverHttpsAndReadByItsCommand(@TempDir Path directory) throws Exception {
    Files.copy(TestCertificates.node("n1").ca(), directory.resolve("ca.crt"));
    try (TestServer secure =
        new TestServer(TestServer.settings().with(TestServer.https(false)), replica::in)) {
      secure.ask("POST", "/put?key=user:3&val=Ada");
      browser.acceptCertificates();
      browser.open("https://127.0.0.1:" + secure.port() + "/console#/keys?key=user:3");
      browser.press("Allow changes");
      browser.type("textarea", "Grace");
      browser.press("Save");
      browser.awaitText("Saved");
      assertThat(new EquivalentCommands(browser, directory).run("Read")).isEqualTo("Grace");
    }
  }

  @Test
  void aValueIsChangedBeforeAnUpgradeIsFinished() throws IOException {
    OneReplica former = new OneReplica();
    former.raise(9);
    try (TestServer old = new TestServer(TestServer.settings(), former::in)) {
      old.hasLevel(9);
      old.ask("POST", "/hset?tb=cart&key=pear&val=3");
      open(old, "tables?tb=cart&type=H&key=pear");
      browser.press("Allow changes");
      browser.run("window.confirm = () => true");
      browser.type("textarea", "4");
      browser.press("Save");
      browser.awaitText("Saved");
      assertThat(old.ask("GET", "/hget?tb=cart&key=pear").text()).isEqualTo("4");
      browser.press("Delete");
      browser.awaitText("Deleted");
      assertThat(old.ask("GET", "/hget?tb=cart&key=pear").status()).isEqualTo(404);
    }
  }

  /** In strict mode a read tells neither the revision nor the TTL. */
  @Test
  void aSaveInStrictModeKeepsTheExpiryThatItCannotSee() throws IOException {
    writable.ask("POST", "/put?key=strict&val=old&ttl=600");
    try (TestServer strict =
        new TestServer(TestServer.settings().with(HustdbDialect.STRICT), replica::in)) {
      open(strict, "keys?key=strict");
      browser.press("Allow changes");
      browser.type("textarea", "new");
      browser.press("Save");
      browser.awaitText("Saved");
    }
    RawClient.Response stored = writable.ask("GET", "/get?key=strict");
    assertThat(stored.text()).isEqualTo("new");
    assertThat(stored.header("Ttl")).isEqualTo("600");
  }

  /** What stands beside the name of a new user who has logged in. */
  private String offered(TestServer guarded, String name, Role... roles) {
    PasswordHash hash =
        PasswordHash.of(Bytes.utf8("secret"), 1_000, Bytes.utf8("saltsaltsaltsalt"));
    guarded.admin.meta().propose(new UsersCommand.PutUser(UserRule.ANY, name, Set.of(roles), hash));
    browser.open("http://127.0.0.1:" + guarded.port() + "/console");
    browser.await("document.querySelector('input[name=password]')");
    browser.run("document.querySelector('input[name=user]').value = '" + name + "'");
    browser.run("document.querySelector('input[name=password]').value = 'secret'");
    browser.press("Log in");
    return browser.await("document.querySelector('#session').textContent");
  }

  /** A score comes as it is, other values in base64. */
  @Test
  void changesOfEveryKindAppear() throws IOException {
    open("changes");
    browser.press("Start");
    browser.await("document.querySelector('main').textContent.includes('Watching.')");
    server.ask("POST", "/hset?tb=cart&key=pear&val=3");
    server.ask("POST", "/zadd?tb=board&key=ann&score=-12");
    browser.await("document.querySelectorAll('tbody tr').length === 2");
    assertThat(browser.await("document.querySelector('tbody').innerText"))
        .contains("board › ann\t1\t-12")
        .contains("cart › pear\t1\t3");
  }

  /** A page of another site, and one of another port of the node's own address. */
  @ParameterizedTest
  @ValueSource(strings = {"localhost", "127.0.0.1"})
  void aForeignPageChangesNothing(String host) throws IOException {
    server.store.record(Bytes.utf8("victim"), Bytes.utf8("alive"), 1);
    HttpServer foreign =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    foreign.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          try (OutputStream body = exchange.getResponseBody()) {
            body.write("<title>foreign</title>".getBytes(StandardCharsets.UTF_8));
          }
        });
    foreign.start();
    try {
      browser.open("http://" + host + ":" + foreign.getAddress().getPort() + "/");
      browser.await("document.title === 'foreign'");
      String node = "http://127.0.0.1:" + server.port();
      browser.await(
          "window.asked ??= (() => { const picture = new Image();"
              + "picture.onerror = () => fetch('"
              + node
              + "/put?key=victim', {method: 'POST', mode: 'no-cors', body: 'dead'})"
              + ".finally(() => window.done = true);"
              + "picture.src = '"
              + node
              + "/del?key=victim'; return true; })()");
      browser.await("window.done");
      browser.run(
          """
          document.body.innerHTML = '<iframe name=f></iframe><form method=post target=f action="%s/del?key=victim">';
          document.querySelector('iframe').onload = () => window.posted = true;
          document.forms[0].submit()\
          """
              .formatted(node));
      browser.await("window.posted");
      assertThat(server.store.value(Bytes.utf8("victim"))).contains(Bytes.utf8("alive"));
    } finally {
      foreign.stop(0);
    }
  }
}
