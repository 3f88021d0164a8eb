/** The people of the school, with what admins can do for each. */
import { Link } from "@tanstack/react-router";
import type { Person } from "../../../client/contract.ts";
import { Avatar, Badge, DateTime } from "../../../ui/elements.tsx";
import { Menu, type MenuAction } from "../../../ui/menu.tsx";
import { type Column, Table } from "../../../ui/table.tsx";
import { text } from "../../../ui/text.ts";
import { PersonState } from "./person-state.tsx";

export interface PeopleTableProps {
  readonly people: readonly Person[];
  /** People can't deactivate their own account here. */
  readonly myId: string;
  readonly onInvite: (person: Person) => void;
  readonly onDeactivate: (person: Person) => void;
  readonly onActivate: (person: Person) => void;
}

export function PeopleTable(props: PeopleTableProps) {
  const columns: readonly Column<Person>[] = [
    { title: text("name"), isLead: true, cell: (person) => <NameCell person={person} /> },
    { title: text("person.roles"), cell: (person) => <RolesCell person={person} /> },
    { title: text("status"), cell: (person) => <PersonState person={person} /> },
    { title: text("person.added"), cell: (person) => <DateTime at={person.addedAt} dateOnly /> },
    {
      title: text("actions"),
      align: "end",
      cell: (person) => <ActionsCell person={person} {...props} />,
    },
  ];
  return (
    <Table
      caption={text("person.title")}
      columns={columns}
      rows={props.people}
      keyOf={(person) => person.id}
    />
  );
}

function NameCell({ person }: { readonly person: Person }) {
  return (
    <div className="person">
      <Avatar name={person.name} />
      <div>
        <Link className="item-title" to="/people/$personId" params={{ personId: person.id }}>
          {person.name}
        </Link>
        <p className="faint">{person.email}</p>
      </div>
    </div>
  );
}

function RolesCell({ person }: { readonly person: Person }) {
  return (
    <span className="row">
      {person.roles.map((role) => (
        <Badge key={role} {...(role === "admin" ? { tone: "accent" as const } : {})}>
          {text(`role.${role}`)}
        </Badge>
      ))}
    </span>
  );
}

function ActionsCell(props: PeopleTableProps & { readonly person: Person }) {
  const { person, myId, onInvite, onDeactivate, onActivate } = props;
  const actions: MenuAction[] = [];
  if (person.active)
    actions.push({
      id: "invite",
      icon: "key",
      label: text(person.hasJoined ? "person.newPasswordLink" : "person.reissue"),
      run: () => onInvite(person),
    });
  if (person.active && person.id !== myId)
    actions.push({
      id: "deactivate",
      icon: "close",
      isDangerous: true,
      label: text("person.deactivate"),
      run: () => onDeactivate(person),
    });
  if (!person.active)
    actions.push({
      id: "activate",
      icon: "check",
      label: text("person.activate"),
      run: () => onActivate(person),
    });
  return <Menu label={text("actionsFor", { name: person.name })} actions={actions} />;
}
