package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import java.util.Optional;

/** The parser of the options of {@code SET} and {@code GETEX}. For one call. */
final class SetOptions {
  private final Arguments arguments;
  private When when = When.ALWAYS;
  private SetReply reply = SetReply.STATUS;

  /** The option that is about the expiry; one kind of them is allowed. */
  private String expiring = "";

  private Bytes number = Bytes.EMPTY;

  private SetOptions(Arguments arguments) {
    this.arguments = arguments;
  }

  /** {@code SET key value [NX | XX] [GET] [EX n | PX n | EXAT n | PXAT n | KEEPTTL]}. */
  static RedisCommand set(Arguments arguments) {
    Bytes key = arguments.key();
    Bytes value = arguments.value();
    SetOptions options = new SetOptions(arguments);
    while (arguments.hasNext()) {
      options.takeOfSet(arguments.option());
    }
    Expiry expiry = options.expiry().orElse(Expiry.NEVER);
    return new RedisWrite.Set(key, value, expiry, options.when, options.reply);
  }

  /** {@code GETEX key [EX n | PX n | EXAT n | PXAT n | PERSIST]}. */
  static RedisCommand getAndExpire(Arguments arguments) {
    Bytes key = arguments.key();
    SetOptions options = new SetOptions(arguments);
    while (arguments.hasNext()) {
      String option = arguments.option();
      if (option.equals("persist")) {
        options.expireBy(option);
      } else {
        options.takeTime(option);
      }
    }
    Optional<Expiry> expiry = options.expiry();
    return expiry.isPresent()
        ? new RedisWrite.GetAndExpire(key, expiry.get())
        : new RedisRead.Get(key);
  }

  private void takeOfSet(String option) {
    switch (option) {
      case "nx" -> only(When.ABSENT);
      case "xx" -> only(When.PRESENT);
      case "get" -> reply = SetReply.OLD_VALUE;
      case "keepttl" -> expireBy(option);
      default -> takeTime(option);
    }
  }

  private void only(When wanted) {
    if (when != When.ALWAYS && when != wanted) {
      throw arguments.syntaxError();
    }
    when = wanted;
  }

  private void takeTime(String option) {
    switch (option) {
      case "ex", "px", "exat", "pxat" -> {
        expireBy(option);
        number = arguments.any();
      }
      default -> throw arguments.syntaxError();
    }
  }

  private void expireBy(String option) {
    if (!expiring.isEmpty() && !expiring.equals(option)) {
      throw arguments.syntaxError();
    }
    expiring = option;
  }

  private Optional<Expiry> expiry() {
    return switch (expiring) {
      case "" -> Optional.empty();
      case "keepttl" -> Optional.of(Expiry.KEPT);
      case "persist" -> Optional.of(Expiry.NEVER);
      default -> Optional.of(ExpiryArguments.future(expiring, number, arguments.name()));
    };
  }
}
