# It never leaves the host, so the number after a hidden value shows only whether two values are equal.
hiding_key=$(od -An -N68 -tu2 -v /dev/urandom)

# Copies a configuration from standard input, line for line, with only the values that secret_rule knows to be safe.
without_secrets() {
  secret_rule=$secret_rule hiding_key=$hiding_key awk '
  function trimmed(text) { sub(/^[ \t\n]+/, "", text); sub(/[ \t\n]+$/, "", text); return text }
  function bare(text) { text = trimmed(text); sub("^[\"" Q "]+", "", text); sub("[\"" Q "]+$", "", text); return text }
  function uncommented(text) { sub(/(^|[ \t])#.*/, "", text); return text }
  function normal(name) { name = tolower(bare(name)); gsub(/-/, "_", name); return name }
  function among(list, word) { return (list, word) in listed }
  function indentation(text) { match(text, /^[ \t]*/); return RLENGTH }
  function take(count,  part) { part = substr(rest, 1, count); rest = substr(rest, count + 1); return part }

  function names_secret(name) { return !among("text_names", name) && name ~ SECRET }
  function safe(value, name,  unit) {
    if (value == "" || names_secret(name) || name ~ COMMAND) return value == ""
    unit = value = tolower(value)
    if (among("switch_values", value)) return 1
    if (sub(/^[0-9. -]+/, "", unit) && (unit == "" ? name ~ any["number_words"] : among("amount_units", unit))) return 1
    return (among("text_names", name) || name ~ KNOWN) && value !~ /[@?]/ && (value !~ /[=]/ || name ~ /initial_cluster$/)
  }

  # Values that have several spellings get no number.
  function hidden(value, name,  sum, i) {
    if (keys < 34 || names_secret(name) && name !~ COMMAND || name ~ /conninfo/) return "hidden"
    if (length(value) > 4096 || value ~ /^[0-9.-]|[$]|[{][{]|\\[a-z]|[ \t]#/) return "hidden"
    value = tolower(value)
    gsub(/[^a-z0-9]/, "", value)
    for (i = 1; i <= length(value); i++)
      sum = (sum + index("0123456789abcdefghijklmnopqrstuvwxyz", substr(value, i, 1)) + key[i % 16 + 1]) * (key[i % 16 + 17] + 2) % 67108859
    return "hidden-" key[33] key[34] "-" sum % 65521
  }

  function shown(text, name,  value, quote) {
    text = trimmed(text)
    gsub(/[ \t]*\n[ \t\n]*/, " ", text)
    value = bare(text)
    name = normal(name)
    if (safe(value, name)) return text
    quote = text ~ OPENING ? substr(text, 1, 1) : ""
    return quote (name == "pg_hba" ? access(value) : hidden(value, name)) quote
  }

  function access(text,  word, count, i, out) {
    gsub(/\\t/, " ", text)
    count = split(text, word, " ")
    if (!among("access_types", word[1])) return "hidden"
    for (i = 2; i <= count && i <= 6 && word[i] !~ /[=#]/; i++) out = out " " word[i]
    return word[1] out
  }

  function directive(text,  word, count, i, out, part, option, sends, role) {
    count = split(text, word, " ")
    sends = word[2] == "httpchk" || word[1] == "tcp-check" && word[2] == "send"
    for (i = 2; i <= count; i++) {
      option = part = bare(word[i])
      sub(/^no-/, "", option)
      if (i > listed["proxy_verbs", word[1]] && !among("proxy_switches", option) && !among("proxy_options", option) && !among("proxy_options", word[i - 1])) {
        if (part ~ /^\// && (sends && i < 5 || word[2] == "send" && word[i - 1] == "uri")) sub(/([?]|\\).*/, "", part)
        else if (part ~ /[$][{A-Za-z]/) part = "${hidden}"
        else if (word[2] == "expect" && part ~ any["proxy_roles"]) {
          for (role = ""; match(part, any["proxy_roles"]); part = substr(part, RSTART + RLENGTH)) role = role "|" substr(part, RSTART, RLENGTH)
          part = substr(role, 2)
        } else part = "hidden"
      }
      out = out " " part
    }
    return word[1] out
  }

  # Takes a text in quotes off the rest of the line, and off further lines until it is closed.
  function quoted(  quote, text) {
    text = quote = take(1)
    while (!match(rest, quote != Q ? IN_DOUBLE : is_yaml ? IN_SINGLE : IN_ESCAPED) || quote == Q && substr(rest, RLENGTH + 1, 1) == Q) {
      if (at == NR) { rest = ""; return quote "@" quote }
      text = text rest "\n"
      rest = line[++at]
    }
    return text take(RLENGTH)
  }

  # The rest as flags and as pairs with an equals sign.
  function pairs(  out, word, flag) {
    gsub(/[ \t]+=[ \t]*/, "=", rest)
    while ((rest = trimmed(rest)) != "" && rest !~ /^#/) {
      if (rest == "\\") { out = out " \\\n"; rest = at < NR ? line[++at] : ""; continue }
      for (word = ""; rest ~ /^[^ \t]/;) word = word (match(rest, UNQUOTED) ? take(RLENGTH) : quoted())
      word = bare(word)
      if (names_secret(normal(flag)) && word !~ /^--/) word = "hidden"
      else if (word ~ /^--?[a-z][a-z0-9-]*$/) { out = out " " word; flag = word; sub(/^-+/, "", flag); continue }
      else if ((flag == "" || word ~ /^-/) && match(word, /^[A-Za-z0-9_-]+=[^=]/)) {
        out = out " " substr(word, 1, RLENGTH - 1)
        flag = substr(word, 1, RLENGTH - 2)
        word = bare(substr(word, RLENGTH))
        sub(/^-+/, "", flag)
        out = out shown(word, flag)
        flag = ""
        continue
      } else if (word !~ /^[a-z\/]*etcd$/) word = flag == "" ? "hidden" : shown(word, flag)
      out = out " " word
      flag = ""
    }
    return substr(out, 2)
  }

  function assignment(head,  name, value) {
    name = head
    sub(/^export[ \t]+/, "", name)
    sub(/[ \t]*=[ \t]*$/, "", name)
    if (section == "[databases]" || name == "Environment") return head pairs()
    if (name ~ /^ExecStart$|_(OPTS|ARGS)$/) {
      sub(/^[^ ]*sh +-c +/, "", rest)
      if (rest ~ OPENING) { rest = bare(quoted()); gsub(/\\?\n/, " ", rest); gsub(/\\"/, "\"", rest) }
      return head (rest ~ /^-/ ? " " : "") pairs()
    }
    value = rest ~ OPENING ? quoted() : ""
    value = value uncommented(rest)
    while (value ~ /\\$/ && at < NR) value = substr(value, 1, length(value) - 1) line[++at]
    return head (section == "[users]" ? "hidden" : shown(value, name))
  }

  function plain(  lead, word) {
    lead = take(indentation(rest))
    split(rest, word, " ")
    if (match(rest, /^\[[A-Za-z]+\]/)) return section = take(RLENGTH)
    if (word[1] == "%include") return word[1] " " word[2]
    # The last line of a key in Base64 looks like a name without a value.
    if (rest ~ /^[A-Za-z0-9]+=+$/) return ""
    if (match(rest, /^(export[ \t]+)?("[^"]*"|[A-Za-z0-9_.*-]+)[ \t]*=[ \t]*/)) {
      lead = take(RLENGTH)
      return rest ~ /^(host|dbname)=/ && !names_secret(normal(word[1])) ? lead pairs() : assignment(lead)
    }
    if (among("access_types", word[1])) return access(rest)
    return among("proxy_verbs", word[1]) ? lead directive(uncommented(rest)) : ""
  }

  # A password may begin like an alias, an anchor or a tag.
  function reference(  word) {
    if (match(rest, /^!![a-z]+ +/)) take(RLENGTH)
    if (!match(rest, /^[&*][A-Za-z0-9_-]+/)) return ""
    word = substr(rest, 2, RLENGTH - 1)
    if (rest ~ /^&/ && !(word in anchors)) anchors[word] = "a" (++anchored)
    if (!(word in anchors)) return ""
    word = substr(take(RLENGTH), 1, 1) anchors[word] " "
    rest = trimmed(rest)
    return word
  }

  # JSON, and the same brackets in YAML.
  function flow(name,  out, depth, outer, text) {
    do {
      if (rest ~ /^(#|$)/) { if (at == NR) break; out = out "\n"; rest = line[++at] }
      else if (match(rest, /^[ \t]+/)) out = out take(RLENGTH)
      else if (rest ~ /^(\[|[{])/) { outer[++depth] = name; out = out take(1) }
      else if (rest ~ /^(\]|[}])/) { depth--; out = out take(1) }
      else if (rest ~ /^,/) { name = outer[depth]; out = out take(1) }
      else if ((text = reference()) != "") out = out text
      else {
        text = rest ~ OPENING ? quoted() : take(match(rest, /\]|[},]|:([ \t]|$)|[ \t]#/) ? RSTART - 1 : length(rest))
        if (match(rest, /^[ \t]*:/)) { name = text; out = out text take(RLENGTH) } else out = out shown(text, name)
      }
    } while (depth > 0)
    return out
  }

  function yaml(  out, column, name, text, is_block, is_item) {
    if (rest ~ /^---([ \t]|$)/) return "---"
    match(rest, /^[ \t]*(-([ \t]+|$))*/)
    column = RLENGTH
    is_item = (out = take(column)) ~ /-/
    while (levels && columns[levels] >= column) levels--
    if (match(rest, YAML_KEY)) {
      out = out (name = take(RLENGTH))
      sub(/[ \t]*:[ \t]*$/, "", name)
      columns[++levels] = column
      names[levels] = name
    } else {
      name = names[levels]
      column = is_item ? index(out, "-") - 1 : columns[levels]
    }
    out = out reference()
    if (rest ~ /^(#|$)/) return out
    if (rest ~ /^(\[|[{])/) return out flow(name)
    if (rest ~ OPENING) return out shown(quoted(), name)
    is_block = rest ~ /^[|>]/
    text = is_block ? "" : uncommented(rest)
    while (at < NR && (line[at + 1] ~ /^[ \t]*$/ || indentation(line[at + 1]) > column)) text = text "\n" uncommented(line[++at])
    # What was no YAML must not become some.
    if (!is_block && text ~ /:([ \t\n]|$)/) return out "hidden: hidden"
    return out shown(text, name)
  }

  BEGIN {
    keys = split(ENVIRON["hiding_key"], key, " ")
    for (i = split(ENVIRON["secret_rule"], rows, "\n"); i > 0; i--) {
      all = ""
      for (j = split(rows[i], cells, " "); j > 1; j--) {
        split(cells[j], halves, "=")
        listed[cells[1], halves[1]] = halves[2] + 0
        all = all "|" halves[1]
      }
      gsub(/[.]/, "[.]", all)
      any[cells[1]] = "(" substr(all, 2) ")"
    }
    SECRET = any["secret_words"] "|" any["secret_endings"] "$"
    COMMAND = any["command_endings"] "$"
    KNOWN = "^" any["text_beginnings"] "|^" any["variable_beginnings"] "(.*_)?" any["text_names"] "$"
    Q = "\047"
    OPENING = "^[\"" Q "]"
    UNQUOTED = "^[^ \t\"" Q "]+"
    IN_DOUBLE = "^([^\"\\\\]|\\\\.)*\""
    IN_SINGLE = "^([^" Q "]|" Q Q ")*" Q
    IN_ESCAPED = "^([^" Q "\\\\]|\\\\.|" Q Q ")*" Q
    YAML_KEY = "^(\"[^\"]*\"|" Q "[^" Q "]*" Q "|[A-Za-z0-9_.</-]+)[ \t]*:([ \t]+|$)"
  }
  { sub(/\r$/, ""); line[NR] = NR == 1 && index($0, "\357\273\277") == 1 ? substr($0, 4) : $0 }
  END {
    for (at = 1; at <= NR; at++) {
      rest = line[first = at]
      if (rest ~ /^[ \t]*([#;]|%YAML|$)/) { print ""; continue }
      if (!begun++) is_yaml = trimmed(rest) ~ YAML_KEY || rest ~ /^[ \t]*([{]|---([ \t]|$))/
      result = is_yaml ? yaml() : plain()
      print result
      for (first += gsub(/\n/, "", result); first < at; first++) print ""
    }
  }'
}
