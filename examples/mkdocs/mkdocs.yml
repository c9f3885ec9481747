# Course notes with two lessons and a figure. In this folder, with Netsplit's npm package installed:
#   pip install -r requirements.txt
#   npx --no -- netsplit-page copy docs/netsplit --only raft,lock,clock,router
#   mkdocs serve
site_name: Distributed systems
theme:
  name: mkdocs
  # The theme would load it from another site.
  highlightjs: false
extra_javascript:
  - netsplit/fence.js
