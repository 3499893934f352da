// The smallest specification with a map and two invariants.
module counter {
  var counts: str -> int
  action init = counts' = Map("a" -> 0)
  action step = counts' = counts.setBy("a", count => count + 2)
  val isEven = counts.get("a") % 2 == 0
  val isSmall = counts.get("a") < 10
}
