/** The admin pages that connect the school to other systems. Features add theirs under `integrations` in `feature.ts`. */
import { Link, Navigate, Outlet, useLocation } from "@tanstack/react-router";
import { integrationPages } from "../../shared/features.ts";
import { Breadcrumbs } from "../../ui/breadcrumbs.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { labelOf, text } from "../../ui/text.ts";

export function IntegrationsPage() {
  const { pathname } = useLocation();
  const [first] = integrationPages;
  if (first !== undefined && /^\/integrations\/?$/.test(pathname))
    return <Navigate to={first.path} replace />;
  const path = (
    <Breadcrumbs>
      <Link to="/school">{text("nav.school")}</Link>
    </Breadcrumbs>
  );
  return (
    <>
      <PageHead title={text("nav.integrations")} path={path} />
      <div className="stack">
        <nav className="tabs" aria-label={text("nav.integrations")}>
          {integrationPages.map(({ name, path }) => (
            <Link key={name} className="tab" to={path}>
              {labelOf(`integration.${name}`)}
            </Link>
          ))}
        </nav>
        <Outlet />
      </div>
    </>
  );
}
