// First copy the lab: npx --no -- netsplit-page copy static/netsplit --only raft,lock,clock,router
const baseUrl = "/course/";

export default {
  title: "Distributed systems",
  url: "https://example.org",
  baseUrl,
  scripts: [`${baseUrl}netsplit/fence.js`],
  plugins: [["@docusaurus/plugin-content-docs", { routeBasePath: "/" }]],
  themes: ["@docusaurus/theme-classic"],
  themeConfig: { navbar: { title: "Distributed systems" } },
};
