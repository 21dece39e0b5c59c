/* Stands in for a JSON module called NAME, of VERSION: it stores nothing, and replicates each write as it came. */
typedef int (*lookup)(const char *, void *);

static int (*replicate_verbatim)(void *);
static int (*reply_with_null)(void *);

static int on_write(void *context, void **argv, int argc) {
  replicate_verbatim(context);
  return reply_with_null(context);
}

int RedisModule_OnLoad(void *context, void **argv, int argc) {
  static const char *commands[] = {"json.set",   "json.mset",      "json.merge",     "json.del",
                                   "json.clear", "json.numincrby", "json.nummultby", "json.arrtrim", 0};
  lookup api = *(lookup *)context;
  void (*set_attributes)(void *, const char *, int, int);
  int (*create_command)(void *, const char *, void *, const char *, int, int, int);
  api("RedisModule_SetModuleAttribs", &set_attributes);
  api("RedisModule_CreateCommand", &create_command);
  api("RedisModule_ReplicateVerbatim", &replicate_verbatim);
  api("RedisModule_ReplyWithNull", &reply_with_null);
  set_attributes(context, NAME, VERSION, 1);
  for (const char **name = commands; *name; name++) {
    create_command(context, *name, on_write, "write", 1, 1, 1);
  }
  return 0;
}
