package io.raftwood.bench.load;

import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.LoadOperation;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the name of a mix, or {@code PUTS/GETS} in percent. */
final class MixConverter implements ITypeConverter<LoadMix> {
  private static final Map<String, LoadMix> NAMED = named();

  private static Map<String, LoadMix> named() {
    Map<String, LoadMix> named = new LinkedHashMap<>();
    for (LoadOperation operation : LoadOperation.values()) {
      named.put(operation.token(), LoadMix.only(operation));
    }
    named.put(LoadMix.PUT_RANGE.text(), LoadMix.PUT_RANGE);
    return named;
  }

  @Override
  public LoadMix convert(String text) {
    if (NAMED.containsKey(text)) {
      return NAMED.get(text);
    }
    if (text.matches("[0-9]{1,3}/[0-9]{1,3}")) {
      int slash = text.indexOf('/');
      int puts = Integer.parseInt(text.substring(0, slash));
      int gets = Integer.parseInt(text.substring(slash + 1));
      if (puts + gets == 100) {
        return LoadMix.records(puts);
      }
    }
    throw new TypeConversionException(
        "'%s' is not %s or two shares that add up to 100 such as 50/50"
            .formatted(text, String.join(", ", NAMED.keySet())));
  }
}
