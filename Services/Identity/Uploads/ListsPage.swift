import Foundation
import Kernel
import Lists
import Tables
import Web

/// The page on which lists of people are uploaded, with example files to download.
struct ListsPage: Page {
    static let template = "uploads/new"

    struct Example: Encodable, Sendable {
        let title: String
        let address: String
    }

    /// What else a school needs before its first day, and where it is done.
    struct Step: Encodable, Sendable {
        let title: String
        let address: String
        let note: String
    }

    let title: String
    let section = "people"
    let school: String
    let action: String
    let file: Field
    /// The question which school of a ZIP is the reader's.
    var zipSchool: Field?
    let examples: [Example]
    let steps: [Step]
    /// The page of newcomers, where the list is of those who come with the change of year.
    let newcomers: String?
    /// Whether the reader gives roles at this school; otherwise a list's new staff are refused.
    let givesRoles: Bool

    static func address(at school: UUID, ofNewcomers: Bool) -> String {
        Routes.address("/identity/schools/{school}/lists", school, query: ["newcomers": ofNewcomers ? "yes" : nil])
    }

    init(_ visit: Visit, school: (id: UUID, name: String), givesRoles: Bool, form: FormRenderer) {
        let isOfNewcomers = visit.isAsked(UploadInputs.ofNewcomers)
        newcomers = isOfNewcomers ? Routes.address("/identity/schools/{school}/year-change/newcomers", school.id) : nil
        title = isOfNewcomers ? visit.tr("Bring a list of newcomers") : visit.tr("Load lists")
        self.school = school.name
        action = Self.address(at: school.id, ofNewcomers: isOfNewcomers)
        self.givesRoles = givesRoles
        let label: String? = givesRoles ? nil : visit.tr("A list of pupils, parents or classes")
        file = form.field(
            UploadInputs.file, label: isOfNewcomers ? visit.tr("Children with their classes in the new year, and their parents") : label)
        examples = ExampleList.kinds.filter { $0 != .staff || (givesRoles && !isOfNewcomers) }
            .map { Example(title: visit.tr($0.title), address: ExampleList.address(of: $0, at: school.id)) }
        let all: [(section: String, title: String, address: String, note: String)] = [
            (
                "substitutions", visit.tr("Terms and bells"), Routes.address("/journal/schools/{school}/school-year", school.id),
                visit.tr("when one learns, and when lessons begin")
            ),
            (
                "substitutions", visit.tr("Timetable"), Routes.address("/journal/schools/{school}/timetable-files", school.id),
                visit.tr("from the program in which it was made, or a table")
            ),
            (
                "periods", visit.tr("Marks from another journal"),
                Routes.address("/journal/schools/{school}/mark-lists", school.id),
                visit.tr("for a school that comes in mid-year")
            ),
            (
                section, visit.tr("Cards"), Routes.address("/access/schools/{school}/card-lists", school.id),
                visit.tr("whose card opens the door")
            ),
            (
                "invitations", visit.tr("Invitations"), "/identity/invitations",
                visit.tr("codes by which staff and families come in; the menu is the kitchen's own work")
            ),
        ]
        let own = section
        let open: [String] = visit.sections.filter { $0 != "periods" || visit.mentionsMarks }
        steps = all.filter { $0.section == own || open.contains($0.section) }.map {
            Step(title: $0.title, address: $0.address, note: $0.note)
        }
    }
}

extension RosterKind {
    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .pupils: "Pupils"
        case .guardians: "Parents"
        case .staff: "Staff"
        case .contacts: "Whom to ask"
        case .schools: "Schools"
        case .classes: "Classes"
        case .families: "Pupils and their parents"
        }
    }
}

/// The page that previews an import of people, or shows its result.
struct ListPage: Page {
    static let template = "uploads/show"

    struct Count: Encodable, Sendable {
        let label: String
        let value: Int
    }

    struct Person: Encodable, Sendable {
        let name: String
        let what: String
        /// Sex, number, day of admission, address, phone and e-mail.
        var details: String?
    }

    struct Group: Encodable, Sendable {
        let heading: String
        let people: [Person]
        /// The people after the first five, who are collapsed behind the `opener` label.
        let others: [Person]
        let opener: String?
        /// How many more there are.
        let more: String?

        init(heading: String, people all: [Person], more: String?, _ visit: Visit) {
            (self.heading, self.more, people, others) = (heading, more, Array(all.prefix(5)), Array(all.dropFirst(5)))
            opener = others.isEmpty ? nil : visit.tr("Show the other %@", others.count)
        }
    }

    struct Line: Encodable, Sendable {
        let place: String
        let subject: String?
        let column: String?
        let value: String?
        let why: String
    }

    struct GroupList: Encodable, Sendable {
        /// The URL of Journal's import of groups; nil if the user may not manage groups.
        let address: String?
        /// Whether all people of the ZIP are refused, so that its groups would have nobody.
        let isAllRefused: Bool
    }

    struct Leaving: Encodable, Sendable {
        let label: String
        let explanation: String
        let people: [String]
        let isTicked: Bool
        /// The field for confirming how many pupils leave; present only if many would.
        let leavingField: Field?
    }

    let title: String
    let section = "people"
    let fileName: String
    let action: String
    let another: String
    /// The page of newcomers, where the list's people wait for the change of year.
    let newcomers: String?
    let isDone: Bool
    /// Whether loading has changed anything.
    let isNews: Bool
    let alarm: String?
    let loading: LoadingNow?
    let liveAddress: String
    /// The URL of the page where the user assigns meanings to the columns.
    let columns: String
    /// Where the groups of a ZIP of OneRoster are loaded; nil for any other list.
    let groupList: GroupList?
    /// The summary of the file's tables, such as «Учащиеся: 812 строк».
    let kinds: String
    let account: AccountView
    /// Whose telephone and address the list does not change, and why.
    let skippedContacts: String?
    /// The warning shown when the list names last year's classes.
    let lastYears: String?
    let counts: [Count]
    let groups: [Group]
    /// The first refused rows, and those that are folded.
    let firstBad: [Line]
    let otherBad: [Line]
    let badOpener: String?
    let badHeading: String?
    let badMore: String?
    let refused: String?
    let leaving: Leaving?
    /// The question whether pupils with other numbers are the same.
    let renumbers: String?
    let isRenumberingTicked: Bool
    /// The question whether parents who were held back are their children's.
    let doubtfulParents: String?
    let isTrustTicked: Bool
    let mayTake: Bool
    /// The question about posts that no role is known for; only for a reader who gives roles.
    let posts: UnknownPosts.Question?
    /// The question which word of a name is the surname.
    let names: UnclearNames.Question?
    /// The question about classes, birth dates and sexes that the pupils' rows lack.
    var missing: MissingCells.Question?
    var further: FurtherImports?
    /// Whether the reader's menu may be from before the school had classes.
    let hasOldMenu: Bool
    let mayInvite: Bool

    init(
        _ visit: Visit, school: (id: UUID, name: String), _ upload: ListUpload, _ roster: Roster, tried: TriedList?, loading: LoadingNow?,
        alarm: String?, form: FormRenderer
    ) {
        let report = upload.outcome ?? tried?.report ?? ImportRoster.Report()
        isDone = upload.outcome != nil
        isNews = upload.outcome?.isNews ?? false
        title = loading != nil ? visit.tr("The list is being loaded") : Self.title(of: upload, visit)
        fileName = upload.fileName
        action = Routes.address("/identity/schools/{school}/lists/{upload}", school.id, upload.id)
        another = ListsPage.address(at: school.id, ofNewcomers: upload.isOfNewcomers)
        newcomers = upload.isOfNewcomers ? Routes.address("/identity/schools/{school}/year-change/newcomers", school.id) : nil
        self.alarm = alarm
        self.loading = loading
        liveAddress = Routes.address("/identity/schools/{school}/lists/{upload}/loading", school.id, upload.id)
        columns = Routes.address("/identity/schools/{school}/lists/{upload}/columns", school.id, upload.id)
        let groupAddress = visit.sections.contains("groups") ? Routes.address("/journal/schools/{school}/group-lists", school.id) : nil
        let isAllRefused = !report.badLines.isEmpty && ImportStep(report: report).people == 0
        groupList = roster.isOneRoster ? GroupList(address: groupAddress, isAllRefused: isAllRefused) : nil
        kinds = Self.kinds(in: roster, visit)
        // Who is taken for whom comes first: a wrong guess there shows a child to a stranger.
        var whole = report.account ?? CellAccount()
        for table in roster.tables { whole.add(table.account) }
        account = AccountView(whole, visit)
        skippedContacts = report.skippedContacts.map { names in
            visit.tr(
                "Telephone and e-mail are not taken from the list for: %@. Another school knows these people too, or their role stands above yours. They enter their contacts themselves, at registration or in the profile.",
                Set(names).sorted().joined(separator: ", "))
        }
        let sums = [report.pupils, report.guardians, report.staff, report.classes]
        // Classes that a list of people opens are named apart.
        let counted = roster.classes.isEmpty ? [report.pupils, report.guardians, report.staff] : sums
        counts = loading != nil ? [] : Self.counts(counted, isDone: isDone, visit)
        groups = tried.map { visit.dividedCells(of: roster) + visit.groups($0) } ?? []
        let lines = report.badLines
        let stale = lines.count { $0.why.text == LastYearsPlaces.refusal }
        lastYears = stale == 0 ? nil : visit.tr("This looks like last year's list. Rows with classes from before the change: %@.", stale)
        let bad: [Line] = Self.shown(lines, of: roster, visit)
        firstBad = Array(bad.prefix(4))
        otherBad = Array(bad.dropFirst(4))
        badOpener = otherBad.isEmpty ? nil : visit.tr("Show the other %@", otherBad.count)
        badHeading = lines.isEmpty ? nil : Self.heading(of: lines, isDone: isDone, visit)
        badMore = lines.count > Self.shownLines ? visit.tr("These are the first %@. All of them are in the file.", Self.shownLines) : nil
        refused = lines.isEmpty ? nil : Routes.address("/identity/schools/{school}/lists/{upload}/refused", school.id, upload.id)
        leaving = tried.flatMap { visit.leaving($0, form) }
        let others = lines.count { $0.why.text == WhoIsMeant.otherNumber }
        renumbers =
            isDone || others == 0
            ? nil
            : visit.trn(
                others, "%d pupil has another number than before: it is the same person",
                "%d pupils have other numbers than before: they are the same people")
        isRenumberingTicked = form.reader?[UploadInputs.loading.renumbers] ?? false
        let doubtful = Set(lines.filter { $0.why.text == DoubtfulParents.refusal }.map(\.line)).count
        doubtfulParents =
            isDone || doubtful == 0
            ? nil
            : visit.trn(
                doubtful, "%d row names the child by its number alone: I have checked that it is this parent's child",
                "%d rows name the children by their numbers alone: I have checked that they are these parents' children")
        isTrustTicked = form.reader?[UploadInputs.loading.trustsNumbers] ?? false
        posts = tried == nil ? nil : Self.posts(in: roster, of: upload, at: school.id, visit)
        names = tried == nil ? nil : UnclearNames(in: roster, of: upload.id).question(at: school.id, visit)
        hasOldMenu = isDone && !roster.pupils.isEmpty && !visit.sections.contains("consents")
        mayInvite = visit.sections.contains("invitations")
        let hasWork: Bool = sums.contains { $0.added + $0.changed > 0 } || others + doubtful > 0 || leaving != nil
        mayTake = !isDone && hasWork && names?.isOpen != true
    }

    static let shownLines = 40

    private static func title(of upload: ListUpload, _ visit: Visit) -> String {
        guard let report = upload.outcome else { return visit.tr("What the list would do") }
        if upload.isOfNewcomers, report.isNews { return visit.tr("The newcomers wait for the change of year") }
        return visit.titleOfLoadedList(isNews: report.isNews, hasRefusals: !report.badLines.isEmpty)
    }

    private static func posts(
        in roster: Roster, of upload: ListUpload, at school: UUID, _ visit: Visit
    ) -> UnknownPosts.Question? {
        guard visit.sections.contains("staff") else { return nil }
        let address: String = Routes.address("/identity/schools/{school}/lists/{upload}/posts", school, upload.id)
        return UnknownPosts(in: roster, at: school).question(sentTo: address, visit)
    }

    /// Returns the kinds of the list's tables, each with its number of rows.
    private static func kinds(in roster: Roster, _ visit: Visit) -> String {
        roster.tables.map { table in
            let title = RosterKind(rawValue: table.kind.name).map { visit.tr($0.title) } ?? table.kind.name
            return "\(title): \(visit.trn(table.rows.count + table.damage.count, "%d row", "%d rows"))"
        }.joined(separator: ", ")
    }

    private static func counts(_ counted: [ImportRoster.Report.Count], isDone: Bool, _ visit: Visit) -> [Count] {
        [
            Count(label: visit.tr("new"), value: counted.map(\.added).reduce(0, +)),
            Count(label: visit.tr("changed"), value: counted.map(\.changed).reduce(0, +)),
            Count(label: visit.tr("as before"), value: counted.map(\.unchanged).reduce(0, +)),
            Count(label: isDone ? visit.tr("have left") : visit.tr("not in the list"), value: counted.map(\.ended).reduce(0, +)),
        ]
    }

    /// Returns the first refused lines as the page shows them.
    private static func shown(_ lines: [BadLine], of roster: Roster, _ visit: Visit) -> [Line] {
        roster.described(lines.prefix(Self.shownLines)).map { line, place, subject in
            Line(
                place: visit.tr(place), subject: subject, column: line.value == nil ? nil : line.column,
                value: line.value.map(CellValue.text.shown), why: visit.tr(line.why))
        }
    }

    private static func heading(of lines: [BadLine], isDone: Bool, _ visit: Visit) -> String {
        // One row may be refused for each of its posts, children or adults.
        let badRows = Set(lines.map(\.line)).count
        return isDone
            ? visit.trn(badRows, "%d row was not loaded", "%d rows were not loaded")
            : visit.trn(badRows, "%d row cannot be loaded", "%d rows cannot be loaded")
    }
}

extension ImportRoster.Report {
    fileprivate var isNews: Bool { [pupils, guardians, staff, classes].contains { $0.added + $0.changed + $0.ended > 0 } }
}

extension Visit {
    /// Returns the group that shows what each adult of a shared cell gets; none where no cell is shared.
    fileprivate func dividedCells(of roster: Roster) -> [ListPage.Group] {
        let lines: [Roster.Line<GuardianLine>] = roster.guardians.filter { roster.dividedLines.contains($0.number) }
        guard let table = roster.tables.first, !lines.isEmpty else { return [] }
        let people: [ListPage.Person] = lines.prefix(TriedList.shown).map { line in
            let what: [String] = [tr(table.place(ofLine: line.number)), line.content.relation] + line.content.contact.shown
            return ListPage.Person(name: line.content.person.name.full, what: what.filter { !$0.isEmpty }.joined(separator: " · "))
        }
        let more: String? = lines.count > people.count ? tr("and %@ more", lines.count - people.count) : nil
        return [ListPage.Group(heading: tr("How shared cells are divided"), people: people, more: more, self)]
    }

    /// Returns the preview's groups: new classes, and the first of the new and of the changed people.
    fileprivate func groups(_ tried: TriedList) -> [ListPage.Group] {
        func what(_ person: ListedPerson) -> String {
            [
                person.className?.description, person.birthDate.map { format.date($0, thisYear: 0) },
                person.roles.isEmpty ? nil : person.roles.map { tr($0.english) }.joined(separator: ", "),
                person.children.isEmpty ? nil : tr("Children: %@", person.children.joined(separator: ", ")),
            ].compactMap(\.self).joined(separator: " · ")
        }
        func details(_ person: ListedPerson) -> String {
            let sex = person.gender.map { $0 == .female ? tr("sex: female") : tr("sex: male") }
            let admitted: String? = person.admittedOn.map { tr("at the school since %@", format.date($0, thisYear: 0)) }
            let own: [String?] = [sex, person.number.map { "№\u{a0}\($0)" }, admitted, person.address]
            return (own.compactMap(\.self) + person.contact.shown).joined(separator: " · ")
        }
        func more(_ all: Int, _ shown: Int) -> String? { all > shown ? tr("and %@ more", all - shown) : nil }
        let sums = [tried.report.pupils, tried.report.guardians, tried.report.staff]
        var groups: [ListPage.Group] = []
        if !tried.classes.isEmpty {
            groups.append(
                .init(
                    heading: tr("New classes"),
                    people: [.init(name: tried.classes.sorted().map(\.description).joined(separator: ", "), what: "")], more: nil, self))
        }
        if !tried.added.isEmpty {
            groups.append(
                .init(
                    heading: tr("New"), people: tried.added.map { .init(name: $0.name.full, what: what($0), details: details($0)) },
                    more: more(sums.map(\.added).reduce(0, +), tried.added.count), self))
        }
        if !tried.changed.isEmpty {
            func change(_ was: String, _ now: String) -> String { was == now ? now : "\(was) → \(now)" }
            let people = tried.changed.map { was, now in
                ListPage.Person(
                    name: change(was.name.full, now.name.full), what: change(what(was), what(now)),
                    details: change(details(was), details(now)))
            }
            let rest = more(sums.map(\.changed).reduce(0, +), people.count)
            groups.append(.init(heading: tr("Whom it changes"), people: people, more: rest, self))
        }
        return groups
    }

    /// Returns the question whether people missing from the list have left; nil if nobody is missing.
    fileprivate func leaving(_ tried: TriedList, _ form: FormRenderer) -> ListPage.Leaving? {
        let ended = [tried.report.pupils, tried.report.guardians, tried.report.staff].map(\.ended).reduce(0, +)
        guard ended > 0 else { return nil }
        let pupils = tried.report.pupils.ended
        let isMany = TakeList.isMany(pupils, of: tried.pupils)
        return ListPage.Leaving(
            label: tr("The list is complete: whoever is not in it has left"),
            explanation: pupils > 0
                ? tr(
                    "Pupils who leave sign in no more. Their families go on reading what was and can take back what is left on the accounts."
                )
                : tr("Who is not in it loses what the lists had given: a child to answer for, or a role."),
            people: tried.missing.map { [$0.name.listed, $0.className?.description].compactMap(\.self).joined(separator: ", ") },
            isTicked: form.reader?[UploadInputs.loading.isComplete] ?? false,
            leavingField: isMany ? form.field(UploadInputs.loading.leaving, hint: tr("%@ of %@ pupils", pupils, tried.pupils)) : nil)
    }
}
