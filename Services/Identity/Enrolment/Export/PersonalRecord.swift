import Postgres

/// A table in which something is kept about a person: what of it he is shown, and what becomes of it when he is forgotten.
///
/// The list is complete: a test compares it with the schema, so that a new table that speaks of people says both. What is shown is
/// named column by column; a secret is never shown by accident.
struct PersonalRecord: Sendable {
    enum End: Sendable, Equatable {
        /// The rows go.
        case deleted
        /// The row stays for those it is tied to, its contents go: written out in ``ErasePerson``.
        case blanked
        /// It stays, and why: shown on the page of deletion. It has no name, login, telephone or address in it.
        case kept(String)
    }

    struct Column: Sendable {
        /// An expression over the table `t`.
        let expression: String
        /// English; the catalogue has the Russian.
        let label: String

        init(_ expression: String, _ label: String) {
            self.expression = expression
            self.label = label
        }
    }

    let table: String
    /// The columns that hold a person's id and make the row one about him.
    let about: [String]
    /// Columns that hold the id of somebody who had to do with it only: the row is not about him.
    var merely: [String] = []
    /// English; the catalogue has the Russian.
    let title: String
    let columns: [Column]
    /// Tables that the expressions need beside `t`.
    var joined = ""
    /// The condition on `t` under which a row is shown.
    var shownIf: SQL = "true"
    var order: SQL = "1"
    /// The condition on `t` under which a row tells of an adult whom the family has invited.
    var aboutInvited: SQL = "false"
    let end: End

    /// How somebody is reached and how he comes in: not in the file that his parents get (ID-11).
    static let ownTables: Set<String> = [
        "contact", "login", "session", "device", "second_factor", "recovery_code", "letter_token", "password_ticket", "factor_ticket",
    ]

    private static let childName = "(select x.surname || ' ' || x.given_name from person x where x.id = t.child_id)"
    private static let guardianName = "(select x.surname || ' ' || x.given_name from person x where x.id = t.guardian_id)"
    private static let schoolName = "(select x.name from school x where x.id = t.school_id)"
    private static let className = "(select x.grade || ' «' || x.letter || '»' from class x where x.id = t.class_id)"

    static let all: [PersonalRecord] = [
        PersonalRecord(
            table: "person", about: ["id"], merely: ["merged_into"], title: "Who you are",
            columns: [
                .init("t.surname", "Surname"), .init("t.given_name", "Name"), .init("t.patronymic", "Patronymic"),
                .init("t.gender", "Gender"), .init("t.birth_on", "Born"), .init("t.room", "Room"), .init("t.kind", "Kind"),
                .init("t.roster_number", "Number in the lists"), .init("t.accent", "Colour"),
            ], end: .blanked),
        PersonalRecord(
            table: "contact", about: ["person_id"], title: "How you are reached",
            columns: [
                .init("t.phone", "Mobile phone"), .init("t.email", "E-mail"), .init("t.email_confirmed", "E-mail confirmed"),
                .init("t.new_email", "E-mail that waits to be confirmed"), .init("t.email_from_school", "E-mail from the school"),
                .init("t.language", "Language"), .init("t.signature", "Signature in messages"),
                .init("nullif(trim(replace(t.roster_line, '|', ' ')), '')", "Phone and e-mail in the school's lists"),
                .init("nullif(trim(concat_ws(' ', t.replaced_phone, t.replaced_email)), '')", "The same before the school corrected them"),
            ], end: .blanked),
        PersonalRecord(
            table: "login", about: ["person_id"], title: "Login",
            columns: [
                .init("t.name", "Login"), .init("t.created_at", "Made"), .init("t.changed_at", "Changed"),
                .init("t.must_change", "One-time password"),
            ], end: .deleted),
        PersonalRecord(
            table: "list_number", about: ["person_id"], title: "Number in the lists",
            columns: [.init(schoolName, "School"), .init("t.number", "Number in the lists")], end: .deleted),
        PersonalRecord(
            table: "pupil", about: ["person_id"], title: "Place at school",
            columns: [
                .init(schoolName, "School"), .init(className, "Class"), .init("t.account_number", "Account number"),
                .init("t.pupil_code", "Pupil code"), .init("t.since_on", "First day"), .init("t.ended", "Has left"),
            ],
            end: .kept("The account number and the pupil code stay without a name: by law the school keeps its books, and they name nobody.")),
        PersonalRecord(
            table: "past_class", about: ["person_id"], title: "Earlier classes",
            columns: [.init(schoolName, "School"), .init(className, "Class"), .init("t.from_on", "First day"), .init("t.until_on", "Last day")],
            order: "t.until_on", end: .kept("The days in classes stay without a name: the school's reports count who came and who left.")),
        PersonalRecord(
            table: "begun_day", about: ["person_id"], title: "Days begun in a former class",
            columns: [.init(schoolName, "School"), .init(className, "Class"), .init("t.day", "Day of the move")],
            order: "t.day", end: .kept("The days in classes stay without a name: the school's reports count who came and who left.")),
        PersonalRecord(
            table: "role_held", about: ["person_id"], title: "Roles",
            columns: [
                .init(schoolName, "School"), .init("t.role", "Role"), .init(className, "Class"), .init("t.subject", "Subject"),
                .init("t.ended", "Ended"),
            ], end: .kept("Which roles were held at a school stays without a name: the log of changes refers to them.")),
        PersonalRecord(
            table: "role_offer", about: ["person_id"], merely: ["offered_by"], title: "Offered roles",
            columns: [
                .init(schoolName, "School"), .init("t.role", "Role"), .init(className, "Class"), .init("t.subject", "Subject"),
                .init("t.expires_at", "Good until"),
            ], end: .deleted),
        PersonalRecord(
            table: "guardianship", about: ["guardian_id", "child_id"], merely: ["granted_by"], title: "Family",
            columns: [
                .init(guardianName, "Adult"), .init(childName, "Child"), .init("t.relation", "Relation"),
                .init("array_to_string(t.topics, ', ')", "Topics"), .init("t.is_primary", "First parent"), .init("t.until_on", "Until"),
                .init("t.granted_at", "Since"), .init("t.ended", "Ended"), .init("t.last_on", "Last day"),
            ], joined: "join person c on c.id = t.child_id", order: "\(SQL.familyOrder(of: "c")), 1",
            aboutInvited: "t.source = 'family'", end: .blanked),
        PersonalRecord(
            table: "rights_ending", about: ["guardian_id", "child_id"], merely: ["entered_by", "cancelled_by"],
            title: "Ended rights of a parent",
            columns: [
                .init(guardianName, "Adult"), .init(childName, "Child"), .init("t.from_on", "First day without rights"),
                .init("t.paper_kind", "Document"), .init("t.paper_number", "Number of the document"),
                .init("t.paper_on", "Date of the document"), .init("t.cancelled_at", "Revoked"),
            ], order: "t.entered_at", end: .deleted),
        // Only the office sees the document.
        PersonalRecord(
            table: "pickup_restriction", about: ["guardian_id", "child_id"], merely: ["entered_by", "lifted_by"],
            title: "Restrictions on taking a child from school",
            columns: [
                .init(guardianName, "Adult"), .init(childName, "Child"), .init("t.from_on", "First day of the restriction"),
                .init("t.until_on", "Last day"), .init("t.cancelled_at", "Revoked"),
            ], order: "t.entered_at", end: .deleted),
        PersonalRecord(
            table: "invitation", about: ["person_id", "child_id", "used_by"], merely: ["issued_by"], title: "Invitations",
            columns: [
                .init("t.kind", "For whom"), .init("t.issued_at", "Issued"), .init("t.expires_at", "Good until"), .init("t.used_at", "Used"),
                .init("t.revoked_at", "Revoked"),
            ], order: "t.issued_at", aboutInvited: "t.kind = 'family'", end: .deleted),
        PersonalRecord(
            table: "session", about: ["person_id"], title: "Sessions",
            columns: [
                .init("t.started_at", "Begun"), .init("t.last_seen_at", "Last seen"), .init("t.ended_at", "Ended"),
                .init("t.address", "Network address"), .init("t.agent", "Browser"),
            ], order: "t.started_at", end: .deleted),
        PersonalRecord(
            table: "device", about: ["person_id"], title: "Browsers that are known",
            columns: [.init("t.seen_at", "Last seen")], end: .deleted),
        PersonalRecord(
            table: "second_factor", about: ["person_id"], title: "The second step",
            columns: [.init("t.begun_at", "Begun"), .init("t.confirmed_at", "Switched on")], end: .deleted),
        PersonalRecord(
            table: "recovery_code", about: ["person_id"], title: "Recovery codes",
            columns: [.init("t.made_at", "Made"), .init("t.used_at", "Used")], end: .deleted),
        PersonalRecord(
            table: "letter_token", about: ["person_id"], title: "Letters with a link",
            columns: [
                .init("t.purpose", "What for"), .init("t.email", "E-mail"), .init("t.issued_at", "Issued"), .init("t.expires_at", "Good until"),
            ], end: .deleted),
        PersonalRecord(
            table: "password_ticket", about: ["person_id"], title: "Steps of signing in", columns: [.init("t.expires_at", "Good until")],
            end: .deleted),
        PersonalRecord(
            table: "factor_ticket", about: ["person_id"], title: "Steps of signing in", columns: [.init("t.expires_at", "Good until")],
            end: .deleted),
        PersonalRecord(
            table: "consent", about: ["person_id"], merely: ["by_person_id", "recorded_by"], title: "Consents",
            columns: [
                .init("x.title", "Text"), .init("x.version", "Version"), .init("t.given", "Given"), .init("t.at", "When"),
                .init("t.signed_on", "Date of the signature"), .init("t.cancelled_at", "Cancelled"),
                .init("(select s.name from school s where s.id = x.school_id)", "School"),
            ], joined: "join consent_text x on x.id = t.text_id", order: "t.at",
            end: .kept("Consents stay without a name: the school has to be able to show that it had them.")),
        PersonalRecord(
            table: "consent_lapse", about: ["person_id"], title: "Consents",
            columns: [.init("cardinality(t.consent_ids)", "Lapsed with the rights of a parent")], shownIf: "cardinality(t.consent_ids) > 0",
            end: .kept("Consents stay without a name: the school has to be able to show that it had them.")),
        PersonalRecord(
            table: "consent_text", about: [], merely: ["published_by"], title: "Texts of consents", columns: [],
            end: .kept("The words of consents name nobody.")),
        PersonalRecord(
            table: "data_policy", about: [], merely: ["published_by"], title: "Policy on personal data", columns: [],
            end: .kept("A school's policy stays as it was published.")),
        PersonalRecord(
            table: "audit", about: ["about_person_id"], merely: ["by_person_id"], title: "Log of changes",
            columns: [
                .init("t.action", "What"), .init("t.at", "When"),
                .init("(select x.surname || ' ' || x.given_name from person x where x.id = t.by_person_id)", "By whom"),
                .init("t.detail", "Details"),
            ], order: "t.at", aboutInvited: "t.action in ('access-shared', 'access-changed', 'access-revoked')",
            end: .kept("The log of changes stays without a name: its entries are never deleted.")),
        PersonalRecord(
            table: "audit_person", about: [], merely: ["person_id"], title: "Log of changes", columns: [],
            end: .kept("The log of changes stays without a name: its entries are never deleted.")),
        PersonalRecord(
            table: "deletion_request", about: ["person_id"], merely: ["requested_by", "cancelled_by"], title: "Requests for deletion",
            columns: [
                .init("t.requested_at", "Asked for"), .init("t.due_at", "Due"), .init("t.cancelled_at", "Cancelled"), .init("t.done_at", "Done"),
            ], order: "t.requested_at", end: .kept("A record of what was deleted and when stays, without a name.")),
    ] + turned + moved + contracted + shared

    /// Transfers between classes and schools, orders and the alphabetical book.
    private static let moved: [PersonalRecord] = [
        PersonalRecord(
            table: "transfer", about: ["child_id"], merely: ["asked_by", "decided_by", "asked_again_by", "accepted_by"],
            title: "Transfers",
            columns: [
                .init("(select x.name from school x where x.id = t.from_school_id)", "From school"),
                .init("(select x.name from school x where x.id = t.to_school_id)", "To school"), .init("t.state", "State"),
                .init("t.asked_at", "Asked for"), .init("t.decided_at", "Decided"), .init("t.reason", "Reason"), .init("t.moved_on", "Moved"),
                .init("t.accepted_from", "First day"),
            ], order: "t.asked_at", end: .blanked),
        PersonalRecord(
            table: "order_line", about: ["person_id"], title: "Orders about pupils",
            columns: [
                .init(schoolName, "School"), .init("t.kind", "What"), .init("t.effective_on", "Takes effect on"),
                .init("(select x.grade || ' «' || x.letter || '»' from class x where x.id = coalesce(t.to_class_id, t.from_class_id))", "Class"),
                .init("o.number", "Number of the order"), .init("o.signed_on", "Date of the order"), .init("t.reason", "Reason"),
                .init("t.elsewhere", "From or to where"), .init("t.is_conditional", "With academic debts"), .init("t.state", "State"),
            ], joined: "left join pupil_order o on o.id = t.order_id", order: "t.effective_on", end: .blanked),
        PersonalRecord(
            table: "pupil_order", about: [], merely: ["made_by", "signer_id"],
            title: "Orders about pupils", columns: [],
            end: .kept("The number and date of an order name nobody.")),
        PersonalRecord(
            table: "former_name", about: ["person_id"], title: "Former names",
            columns: [
                .init("t.surname", "Surname"), .init("t.given_name", "Name"), .init("t.patronymic", "Patronymic"),
                .init("t.changed_at", "Changed"),
            ], order: "t.changed_at", end: .deleted),
        PersonalRecord(
            table: "study_certificate", about: ["person_id"], merely: ["issued_by", "signer_id"],
            title: "Certificates of study",
            columns: [
                .init("t.school_name", "School"), .init(className, "Class"),
                .init("t.number || '/' || t.year", "Number of the paper"), .init("t.issued_on", "Issued"),
            ], order: "t.issued_on", end: .kept("The register of certificates keeps its numbers, without a name.")),
        PersonalRecord(
            table: "study_certificate_request", about: ["person_id"], merely: ["asked_by"], title: "Ordered certificates of study",
            columns: [.init(schoolName, "School"), .init("t.asked_on", "Asked for"), .init("t.ready_on", "Done")],
            order: "t.asked_on", end: .deleted),
        PersonalRecord(
            table: "book_entry", about: ["person_id"], title: "Alphabetical book",
            columns: [
                .init(schoolName, "School"), .init("t.letter || '-' || t.number", "Personal file"), .init("t.address", "Home address"),
            ], end: .blanked),
    ]

    /// The change of year.
    private static let turned: [PersonalRecord] = [
        PersonalRecord(
            table: "year_change", about: [], merely: ["confirmed_by"], title: "Change of year", columns: [],
            end: .kept("A change of year is the school's.")),
        PersonalRecord(
            table: "year_change_decision", about: ["person_id"], title: "Decisions for the change of year",
            columns: [.init("t.decision", "Decision"), .init("t.reason", "Reason"), .init("t.elsewhere", "Where to")], end: .deleted),
        PersonalRecord(
            table: "year_change_teacher", about: ["person_id"], title: "Class to lead in the new year",
            columns: [.init("t.grade || t.letter", "Class")], end: .deleted),
        PersonalRecord(
            table: "year_change_newcomer", about: ["person_id"], title: "Among the newcomers",
            columns: [
                .init("t.surname", "Surname"), .init("t.given_name", "Name"), .init("t.birth_on", "Born"), .init("t.grade || t.letter", "Class"),
                .init("t.address", "Home address"),
            ], end: .deleted),
        PersonalRecord(
            table: "year_change_step", about: ["person_id"], title: "Changes of year",
            columns: [
                .init("(select x.grade || x.letter from class x where x.id = t.from_class_id)", "Class before"),
                .init("(select x.grade || x.letter from class x where x.id = t.to_class_id)", "Class in the new year"),
            ], end: .deleted),
    ]

    /// What families share, who looked, accounts that became one.
    private static let shared: [PersonalRecord] = [
        PersonalRecord(
            table: "offered_grant", about: ["child_id"], title: "Invitations of the family",
            columns: [.init(childName, "Child"), .init("array_to_string(t.topics, ', ')", "Topics"), .init("t.until_on", "Until")],
            aboutInvited: "true", end: .deleted),
        PersonalRecord(
            table: "look", about: ["child_id"], merely: ["viewer_id"], title: "Who looked",
            columns: [
                .init("t.day_on", "When"), .init("(select x.surname || ' ' || x.given_name from person x where x.id = t.viewer_id)", "By whom"),
                .init("t.permission", "What"), .init("t.service", "Part of the system"),
            ], order: "t.day_on", aboutInvited: WhoLooked.isByInvited, end: .deleted),
        PersonalRecord(
            table: "merging", about: ["kept_id", "extra_id"], merely: ["merged_by", "undone_by"], title: "Merged accounts",
            columns: [.init("t.merged_at", "When"), .init("t.undone_at", "Undone")], order: "t.merged_at", end: .blanked),
    ]

    /// The contract route and Gosuslugi.
    private static let contracted: [PersonalRecord] = [
        PersonalRecord(
            table: "contract", about: ["child_id", "guardian_id"], merely: ["entered_by"], title: "Contracts",
            columns: [
                .init(guardianName, "Adult"), .init(childName, "Child"), .init("t.signed_on", "Signed"), .init("t.ended_at", "Ended"),
            ], order: "t.signed_on", end: .kept("That a contract was signed stays without a name, like the books that rest on it.")),
        PersonalRecord(
            table: "pin", about: ["child_id"], merely: ["set_by"], title: "Terminal PIN", columns: [.init("t.set_at", "Made")],
            end: .deleted),
        // ID-39: a guardian's own; whoever else answers for the child does not read them.
        PersonalRecord(
            table: "particulars", about: ["guardian_id"], merely: ["child_id"], title: "Details for applications",
            columns: [
                .init(childName, "Child"), .init("t.address", "Preferred address for lessons"),
                .init("t.passport", "Series and number of your passport"), .init("t.passport_issued", "Issued by whom and when"),
                .init("t.registered_at", "Your registered address"), .init("t.child_document", "The child's document: kind, series and number"),
                .init("t.changed_at", "Changed"),
            ], end: .deleted),
        PersonalRecord(
            table: "certificate", about: ["child_id"], title: "Certificate",
            columns: [.init("t.number", "Certificate number"), .init("t.issued_at", "Made")], end: .deleted),
        PersonalRecord(
            table: "certificate_account", about: ["child_id"], title: "Register of certificates",
            columns: [
                .init("t.number", "Certificate number"), .init("t.state = 'active'", "Activated"), .init("t.last_day", "Valid until"),
                .init("t.requested_number", "Number in the family's request"), .init("t.declined_reason", "Reason"),
            ], end: .deleted),
        PersonalRecord(
            table: "certificate_decision", about: ["child_id"], title: "Last decision about the certificate",
            columns: [.init("t.sent_at", "When"), .init("t.number", "Certificate number")], end: .deleted),
        PersonalRecord(
            table: "terminal", about: [], merely: ["registered_by"], title: "Terminals", columns: [],
            end: .kept("A terminal is the school's.")),
        PersonalRecord(
            table: "api_key_scope", about: [], merely: ["granted_by"], title: "Keys for programs", columns: [],
            end: .kept("A program's key is the school's, and what a person granted it ends with that person's role.")),
        PersonalRecord(
            table: "list_upload", about: [], merely: ["uploaded_by"], title: "Lists that were loaded", columns: [],
            end: .kept("A list that somebody has loaded is deleted after a day.")),
        PersonalRecord(
            table: "brought_list", about: [], merely: ["brought_by"], title: "Lists that were loaded", columns: [],
            end: .kept("A list that somebody has loaded is deleted after a day.")),
        PersonalRecord(
            table: "terminal_visit", about: ["child_id"], title: "Visits to a terminal",
            columns: [
                .init("(select x.name from terminal x where x.id = t.terminal_id)", "Terminal"), .init("t.started_at", "Begun"),
                .init("t.ended_at", "Ended"),
            ], order: "t.started_at", end: .deleted),
        PersonalRecord(
            table: "snils", about: ["person_id"], merely: ["entered_by"], title: "SNILS for Gosuslugi",
            columns: [.init("t.last_digits", "Last digits"), .init("t.entered_at", "Entered")], end: .deleted),
    ]
}
