// These functions of go-jsonnet can return far more than they are given, and cannot be stopped once they run. Each is
// refused before that. The functions of std that are written in Jsonnet call them through self, so they are covered.
function(plain)
  local items = plain.native('kubectl-apl/items');
  local characters = plain.native('kubectl-apl/characters');
  local length(x) = if plain.isString(x) || plain.isArray(x) then plain.length(x) else 0;
  // Unlike the other encoders, toString can be stopped, and it notices a value that contains itself.
  local encodable(value, indent) = characters(length(plain.toString([value])) * (1 + length(indent)) / 8);

  plain {
    range(from, to)::
      assert items(to - from);
      plain.range(from, to),
    makeArray(sz, func)::
      assert items(sz);
      plain.makeArray(sz, func),
    join(sep, arr)::
      local size = length(sep) * length(arr) + plain.foldl(function(sum, x) sum + length(x), arr, 0);
      assert if plain.isArray(sep) then items(size) else characters(size);
      plain.join(sep, arr),
    strReplace(str, from, to)::
      assert from == '' || length(to) <= length(from) || characters((length(plain.splitLimit(str, from, -1)) - 1) * length(to));
      plain.strReplace(str, from, to),
    parseYaml(str)::
      assert plain.native('kubectl-apl/yaml')(str);
      plain.parseYaml(str),
    manifestJsonEx(value, indent, newline='\n', key_val_sep=': ')::
      assert encodable(value, indent + newline + key_val_sep);
      plain.manifestJsonEx(value, indent, newline, key_val_sep),
    manifestTomlEx(value, indent)::
      assert encodable(value, indent);
      plain.manifestTomlEx(value, indent),
    manifestYamlDoc(value, indent_array_in_object=false, quote_keys=true)::
      assert encodable(value, '');
      plain.manifestYamlDoc(value, indent_array_in_object, quote_keys),
  }
