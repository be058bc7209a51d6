export const en = {
  servers: "Servers",
  too_few: "The city stops when a server fails. With three servers it goes on and loses no order.",
  one_more:
    "Add a third server. Until then the second only keeps a copy, and the city stops with the first.",
  copying: "New servers count once they have all data and reach all other servers.",
  even: "An even number of servers adds no safety. Remove the one that you have replaced, or add one more.",
  enough: "The city works while most of its servers do. To replace one, add the new one first.",
  add: "Add a server",
  add_what:
    "You get one line to run on the new server, which needs the same release of fdnode. Orders go on meanwhile.",
  address: "Address of this server",
  address_hint:
    "The fixed IP address at which new servers reach the present one. It cannot change once one has joined.",
  folders:
    "Backups or old records are kept in {list}. Move them to a bucket first, unless all servers share that place.",
  show_line: "Show the line",
  port: "In the firewall of each server, open TCP port {port} for the other servers.",
  run: "Then run this line on one new server, before {time}:",
  secret:
    "Keep it secret: whoever runs it gets all keys and data of the city. It is not shown again.",
  dns: "In DNS, let node1.{domain}, node2.{domain} and so on lead to the server with that number, and {domain} to all that run. Open their ports 80 and 443 for everybody.",
  open: "Invitation {id}, valid until {time}",
  revoke: "Revoke",
  revoke_what: "The line no longer works. If a server has just used it, remove that node instead.",
  joining: "Joining",
  for_nodes: "Address for nodes",
  remove: "Remove node {id}",
  remove_what:
    "The node cannot come back. Take it out of DNS and erase its folder, which has the keys and data of the city.",
  remove_few:
    "Fewer than three servers remain, so the next failure stops the city. Better add the new server first.",
  reload:
    "When all servers have joined, reload the desk and the kitchens' tablets twice. Pages that are open now know only the present servers.",
} as const;
