"""The configuration files of a site's proxies and of keepalived."""
from dataclasses import replace

from .. import stacks
from .layout import SERVER_PORTS, Site

CHECKS = {
    "web": ["mode http", "balance roundrobin", "option httpchk GET /health"],
    "cache": ["option tcp-check", r"tcp-check send info\ replication\r\n", "tcp-check expect string role:master"],
    "database": [],
}


def virtual_address(site: Site) -> str:
    return f"{site.stack.options.subnet}.250"


def other_backends(site: Site, proxy: stacks.Proxy, is_own: bool) -> stacks.Sections:
    logs_requests = proxy.log in stacks.PROXY_LOGS and proxy.logs_sessions
    return {f"listen {backend.name}": [
        f"bind *:{backend.port}", *CHECKS[backend.role], "option httplog" if logs_requests and backend.role == "web" else "",
        stacks.server_defaults(proxy), *(f"server {server} {server}:{SERVER_PORTS[backend.role]} check" for server in site.named(backend.role))]
        for backend in site.backends if backend.is_in_own_proxy == is_own}


def own_proxy(site: Site) -> str:
    """The backends are sorted by name, so that the cluster's are not always the first to be checked."""
    common = stacks.common_sections(site.stack.proxy)
    sections = stacks.haproxy_sections(site.stack) | other_backends(site, site.stack.proxy, is_own=True)
    return stacks.haproxy_text(common | dict(sorted(sections.items())))


def foreign_proxy(site: Site) -> str:
    proxy = replace(site.stack.proxy, log=site.foreign_proxy_log)
    return stacks.haproxy_text(stacks.common_sections(proxy) | other_backends(site, proxy, is_own=False))


def keepalived(site: Site, template: str, proxy: str) -> str:
    (peer,) = (other for other in site.proxies if other != proxy)
    is_first = proxy == site.proxies[0]
    return template.format(
        state="MASTER" if is_first and site.preempts else "BACKUP", priority=101 if is_first else 100,
        preemption="" if site.preempts else "nopreempt", peer=site.stack.options.address(peer), address=virtual_address(site))
