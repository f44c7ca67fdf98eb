@param quorumbook.repl.web.Age age
<small class="age ${age.stale() ? "stale" : ""}">${age.text()}</small>
