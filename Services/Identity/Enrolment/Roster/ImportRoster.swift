import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// The school's lists become schools, classes, people, places, guardianships and roles.
///
/// Repeatable: within a school the same numbers are the same people, a changed line changes them, a line that says what it said last
/// time does nothing, and who is missing stays unless the import is called complete. A bad line is reported and the
/// rest goes on. Each batch is one transaction with its events.
///
/// The last imported line of each person is kept to compare with. So what a guardian has changed himself since (ID-22, ID-24) stays
/// until his line in the school's lists changes.
struct ImportRoster: Sendable {
    let roster: Roster
    /// Whether who is missing from a file has left: for the schools and the kinds of file that are there.
    var isComplete = false
    /// How far it reaches that somebody makes on a page.
    var scope: ImportScope?
    /// The rule of a new school whose line names none.
    var requiresSecondStep = false
    /// Lines per transaction.
    var batch = 1000
    /// Told how many people are done, for whoever waits.
    var counted: @Sendable (Int) -> Void = { _ in }

    /// What was done.
    struct Report: Sendable, Equatable, Codable {
        struct Count: Sendable, Equatable, Codable {
            var added = 0
            var changed = 0
            var unchanged = 0
            var ended = 0
        }
        var schools = Count()
        var classes = Count()
        var pupils = Count()
        var guardians = Count()
        var staff = Count()
        var badLines: [BadLine] = []
        /// The kinds of people of whom a complete import has ended nobody, because of bad lines; nil if there are none.
        var spared: [RosterKind]?
        /// The names of those whose contacts were not taken, because another school knows them too; nil when there is nobody.
        private(set) var skippedContacts: [String]?

        /// Who was taken for one person or for two; nil when nothing was guessed.
        private(set) var account: CellAccount?

        mutating func note(_ guesses: [Sentence]) {
            guard !guesses.isEmpty else { return }
            var all = account ?? CellAccount()
            for guess in guesses { all.guess(guess) }
            account = all
        }

        /// A line for each pupil whom the operator's lists have taken to another school; nil when there is nobody.
        private(set) var moves: [String]?

        mutating func noteMoves(_ lines: [String]) {
            if !lines.isEmpty { moves = (moves ?? []) + lines }
        }

        mutating func noteSkippedContacts(of names: [String]) {
            if !names.isEmpty { skippedContacts = (skippedContacts ?? []) + names }
        }
    }

    /// In steps of their own, so that a long import holds nobody up; what is done stays done.
    ///
    /// - Throws: only what stops the whole import, such as a lost database; bad lines are in the report.
    func run(_ database: Database, _ outbox: Outbox) async throws -> Report {
        var report = Report(badLines: roster.bad)
        var roster = roster
        for stage in Stage.allCases {
            let known = roster
            let understood = try await database.transaction { try self.understand(known, for: stage, in: $0, outbox) }
            roster = understood.roster
            report.badLines += understood.bad
            report.note(understood.guesses)
            for part in parts(stage, roster) {
                try await database.transaction { try part($0, outbox) }.add(to: &report)
            }
        }
        report.badLines.sort { ($0.file, $0.line) < ($1.file, $1.line) }
        let (done, named) = (report, roster)
        try await database.transaction { try note(done, named, in: $0) }
        return report
    }

    /// As a whole or not at all, in one transaction.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> (report: Report, trace: ImportTrace) {
        var report = Report(badLines: roster.bad)
        var trace = ImportTrace()
        var roster = roster
        for stage in Stage.allCases {
            let understood = try understand(roster, for: stage, in: transaction, outbox)
            roster = understood.roster
            report.badLines += understood.bad
            report.note(understood.guesses)
            for part in parts(stage, roster) {
                let step = try part(transaction, outbox)
                step.add(to: &report)
                trace.add(step.trace)
                counted(step.people)
            }
        }
        report.badLines.sort { ($0.file, $0.line) < ($1.file, $1.line) }
        try note(report, roster, in: transaction)
        return (report, trace)
    }

    /// What comes after what: guardians need their children, and who is missing is known at the end.
    private enum Stage: CaseIterable {
        case schools, pupils, guardians, staff, missing
    }

    private typealias Part = @Sendable (borrowing Transaction, Outbox) throws -> ImportStep

    private func understand(
        _ roster: Roster, for stage: Stage, in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws -> (roster: Roster, bad: [BadLine], guesses: [Sentence]) {
        var roster = roster
        var guesses: [Sentence] = []
        var bad: [BadLine] = []
        let meant = WhoIsMeant(scope: scope, contested: TakenNumbers.numbers(in: roster.bad))
        let schools = try RosterKnown.schools(in: transaction)
        /// School by school: numbers mean people within one.
        func take<Content: Sendable>(
            _ placed: WhoIsMeant.Understood<Content>, _ school: (Content) -> String, _ claim: (Content) -> NumberClaim,
            _ understand: ([Roster.Line<Content>]) throws -> WhoIsMeant.Understood<Content>
        ) throws -> [Roster.Line<Content>] {
            var taken: [Roster.Line<Content>] = []
            bad += placed.bad
            for (code, lines) in Roster.bySchool(placed.lines, school) {
                if let id = schools[code] {
                    guesses += try FreeNumbers(school: id, claims: lines.map { claim($0.content) }).run(in: transaction, outbox)
                }
                let understood = try understand(lines)
                taken += understood.lines
                bad += understood.bad
                guesses += understood.guesses
            }
            return taken
        }
        switch stage {
        case .schools, .missing: break
        case .pupils:
            let placed = try meant.withSchools(roster.pupils, \.school, in: transaction)
            roster.pupils = try take(placed, \.school, NumberClaim.init) { try meant.pupils($0, in: transaction) }
        case .guardians:
            let pupils = roster.pupils
            let placed =
                try scope == nil
                ? SchoolsOfChildren(roster: roster).lines(in: transaction) : meant.withSchools(roster.guardians, \.school, in: transaction)
            roster.guardians = try take(placed, \.school, NumberClaim.init) { try meant.guardians($0, beside: pupils, in: transaction) }
        case .staff:
            let placed = try meant.withSchools(roster.staff, \.school, in: transaction)
            roster.staff = try take(placed, \.school, NumberClaim.init) { try meant.staff($0, in: transaction) }
        }
        roster.refuse(bad)
        return (roster, bad, guesses)
    }

    private func parts(_ stage: Stage, _ roster: Roster) -> [Part] {
        let scope = scope
        switch stage {
        case .schools: return [{ try ImportSchools(roster: roster, scope: scope, requiresSecondStep: requiresSecondStep).run(in: $0, $1) }]
        case .pupils:
            // On a page a new class is seen before it is made; a command is told that it is missing.
            let classes: [Part] = scope == nil ? [] : [{ try OpenMissingClasses(lines: roster.pupils).run(in: $0, $1) }]
            let people = batches(of: roster.pupils, at: \.school, by: \.person.number).map { lines -> Part in
                { try ImportPupils(lines: lines, joinsSchools: scope == nil).run(in: $0, $1) }
            }
            return classes + people
        case .guardians:
            return batches(of: roster.guardians, at: \.school, by: \.person.number).map { lines -> Part in
                { try ImportGuardians(lines: lines, scope: scope).run(in: $0, $1) }
            }
        case .staff:
            return batches(of: roster.staff, at: \.school, by: \.person.number).map { lines -> Part in
                { try ImportStaff(lines: lines, scope: scope).run(in: $0, $1) }
            }
        case .missing: return isComplete ? [{ try EndMissing(roster: roster, scope: scope).run(in: $0, $1) }] : []
        }
    }

    /// One line in the log of every school that the files name.
    private func note(_ report: Report, _ roster: Roster, in transaction: borrowing Transaction) throws {
        let named = Set(
            roster.schools.map(\.content.code) + roster.classes.map(\.content.school) + roster.pupils.map(\.content.school)
                + roster.staff.map(\.content.school))
        let known = try RosterKnown.schools(in: transaction)
        func sum(_ count: (Report.Count) -> Int) -> String {
            "\([report.pupils, report.guardians, report.staff].map(count).reduce(0, +))"
        }
        for code in named.sorted() {
            guard let school = known[code] else { continue }
            try Audit.note(
                .rosterImported, by: scope?.by, school: school,
                detail: [
                    "added": sum(\.added), "changed": sum(\.changed), "ended": sum(\.ended), "lines refused": "\(report.badLines.count)",
                ], at: Date(), in: transaction)
        }
    }

    /// Slices that are each of one school.
    private func batches<Content>(
        of lines: [Roster.Line<Content>], at school: (Content) -> String, by number: (Content) -> String
    ) -> [[Roster.Line<Content>]] {
        Roster.bySchool(lines, school).flatMap { batches(of: $0.lines, by: number) }
    }

    /// Slices of the lines in which all lines about one person are together.
    private func batches<Content>(
        of lines: [Roster.Line<Content>], by number: (Content) -> String
    ) -> [[Roster.Line<Content>]] {
        var order: [String] = []
        var groups: [String: [Roster.Line<Content>]] = [:]
        for line in lines {
            let key = number(line.content)
            if groups[key] == nil { order.append(key) }
            groups[key, default: []].append(line)
        }
        var result: [[Roster.Line<Content>]] = []
        var current: [Roster.Line<Content>] = []
        for key in order {
            let group = groups[key] ?? []
            if !current.isEmpty, current.count + group.count > batch {
                result.append(current)
                current = []
            }
            current += group
        }
        if !current.isEmpty { result.append(current) }
        return result
    }
}

/// What one step of an import did.
struct ImportStep: Sendable {
    var report = ImportRoster.Report()
    var trace = ImportTrace()
    var guesses: [Sentence] = []

    var people: Int { [report.pupils, report.guardians, report.staff].map { $0.added + $0.changed + $0.unchanged }.reduce(0, +) }

    func add(to whole: inout ImportRoster.Report) {
        func add(_ path: WritableKeyPath<ImportRoster.Report, ImportRoster.Report.Count>) {
            whole[keyPath: path].added += report[keyPath: path].added
            whole[keyPath: path].changed += report[keyPath: path].changed
            whole[keyPath: path].unchanged += report[keyPath: path].unchanged
            whole[keyPath: path].ended += report[keyPath: path].ended
        }
        add(\.schools)
        add(\.classes)
        add(\.pupils)
        add(\.guardians)
        add(\.staff)
        whole.badLines += report.badLines
        whole.spared = report.spared ?? whole.spared
        whole.note(guesses)
        whole.noteMoves(report.moves ?? [])
        whole.noteSkippedContacts(of: report.skippedContacts ?? [])
    }
}

/// Whom an import has changed, for those who want to see it.
struct ImportTrace: Sendable {
    var added: [UUID] = []
    var changed: [UUID] = []
    var ended: [UUID] = []
    /// Classes that were opened.
    var classes: [ClassName] = []

    mutating func add(_ other: ImportTrace) {
        classes += other.classes
        added += other.added
        changed += other.changed
        ended += other.ended
    }
}

/// Schools, their classes and contacts: few, so one transaction.
struct ImportSchools: Sendable {
    let roster: Roster
    var scope: ImportScope?
    var requiresSecondStep = false

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        var touched = TouchedPeople()
        let municipalities = try transaction.rows("select code from school where is_municipality", as: String.self)
        let caterers: [String] = try transaction.rows("select code from school where is_caterer", as: String.self)
        for line in roster.schools {
            let school = line.content
            guard !caterers.contains(school.code) else {
                step.report.badLines.append(line.refused("«%@» is the code of a caterer", school.code))
                continue
            }
            guard !municipalities.contains(school.code) else {
                step.report.badLines.append(line.refused("«%@» is the code of a municipality", school.code))
                continue
            }
            let says = "\(school.name)|\(school.zone?.identifier ?? "")|\(school.modules?.joined(separator: ";") ?? "-")|"
                + (school.allowsPasswordSigns.map { "\($0)" } ?? "") + (school.needsSecondFactor.map { "|\($0)" } ?? "")
                + school.gradebookFingerprint
            let modules: [String] = try ChooseGradebook.listed(
                school.modules, isElsewhere: school.keepsMarksElsewhere, at: school.code, in: transaction)
            let proposed = UUID.v7()
            let changed = try transaction.first(
                """
                insert into school as s (id, code, name, time_zone, modules, password_signs, second_factor, roster_line,
                    has_chosen_second_step, gradebook_name, gradebook_address)
                values (\(proposed), \(school.code), \(school.name), \((school.zone ?? .moscow).identifier), \(modules),
                        coalesce(\(school.allowsPasswordSigns), true), coalesce(\(school.needsSecondFactor), \(requiresSecondStep)), \(says),
                        \(school.needsSecondFactor != nil), \(school.outsideGradebook?.name), \(school.outsideGradebook?.address))
                on conflict (code) do update set name = excluded.name, time_zone = coalesce(\(school.zone?.identifier), s.time_zone),
                    modules = case when \(school.modules == nil) then s.modules else \(ConnectModules.listed) end,
                    gradebook_name = coalesce(excluded.gradebook_name, s.gradebook_name),
                    gradebook_address = coalesce(excluded.gradebook_address, s.gradebook_address),
                    roster_line = excluded.roster_line, ended = false,
                    password_signs = coalesce(\(school.allowsPasswordSigns), s.password_signs),
                    has_chosen_second_step = s.has_chosen_second_step or excluded.has_chosen_second_step,
                    second_factor_narrow = s.second_factor and s.second_factor_narrow,
                    second_factor = coalesce(\(school.needsSecondFactor), s.second_factor), version = s.version + 1
                where s.roster_line is distinct from excluded.roster_line or s.ended
                returning s.id
                """,
                as: UUID.self)
            switch changed {
            case proposed?: step.report.schools.added += 1
            case .some: step.report.schools.changed += 1
            case nil: step.report.schools.unchanged += 1
            }
            if let changed { touched.schools.insert(changed) }
        }
        let schools = try RosterKnown.schools(in: transaction)
        let meant = WhoIsMeant(scope: scope)
        let named = try (meant.withSchools(roster.classes, \.school, in: transaction), meant.withSchools(roster.contacts, \.school, in: transaction))
        step.report.badLines += named.0.bad + named.1.bad
        for line in named.0.lines {
            guard let school = schools[line.content.school] else {
                step.report.badLines.append(line.refused("there is no school «%@»", line.content.school))
                continue
            }
            do {
                switch try OpenClass(schoolID: school, name: line.content.name).run(in: transaction) {
                case .opened(let id):
                    step.report.classes.added += 1
                    touched.classes.insert(id)
                case .reopened(let id):
                    step.report.classes.changed += 1
                    touched.classes.insert(id)
                case .known: step.report.classes.unchanged += 1
                }
            } catch EntryRefused.gradeUnknown {
                step.report.badLines.append(line.refused("a class has a grade from 1 to 12, not %@", "\(line.content.name.grade)"))
            }
        }
        var contacts: [UUID: [SchoolContact]] = [:]
        var stored: [UUID: [SchoolContact]] = [:]
        for line in named.1.lines {
            guard let school = schools[line.content.school] else {
                step.report.badLines.append(line.refused("there is no school «%@»", line.content.school))
                continue
            }
            if line.content.lacksPhone, stored[school] == nil {
                let found: [JSON<[SchoolContact]>] = try transaction.rows(
                    "select contacts from school where id = \(school)", as: JSON<[SchoolContact]>.self)
                stored[school] = found.first?.value ?? []
            }
            contacts[school, default: []].append(line.content.completed(from: stored[school] ?? []))
        }
        for (school, list) in contacts {
            let changed = try transaction.execute(
                """
                update school set contacts = \(JSON(list)), version = version + 1
                where id = \(school) and contacts <> \(JSON(list))
                """)
            if changed == 1 { touched.schools.insert(school) }
        }
        try touched.publish(to: outbox, in: transaction)
        return step
    }
}

/// What the database knows of the names that a roster uses.
enum RosterKnown {
    struct Person {
        let id: UUID
        let kind: String
        /// The account that has the number, if it was merged into `id` (ID-29).
        var mergedID: UUID?
    }

    struct ClassKey: Hashable {
        let school: UUID
        let name: ClassName
    }

    static func schools(in transaction: borrowing Transaction) throws -> [String: UUID] {
        Dictionary(
            try transaction.rows(
                "select code, id from school where not ended and not is_municipality and not is_caterer", as: String.self, UUID.self),
            uniquingKeysWith: { first, _ in first })
    }

    static func classes(in transaction: borrowing Transaction) throws -> [ClassKey: UUID] {
        var known: [ClassKey: UUID] = [:]
        for (id, school, grade, letter) in try transaction.rows(
            "select id, school_id, grade, letter from class where not ended",
            as: UUID.self, UUID.self, Int.self, String.self)
        {
            known[ClassKey(school: school, name: ClassName(grade: grade, letter: letter))] = id
        }
        return known
    }

    static func people(_ numbers: [String], at school: UUID, in transaction: borrowing Transaction) throws -> [String: Person] {
        var known: [String: Person] = [:]
        for (number, id, kind, mergedID) in try transaction.rows(
            """
            select n.number, coalesce(p.merged_into, p.id), p.kind, case when p.merged_into is not null then p.id end
            from list_number n join person p on p.id = n.person_id where n.school_id = \(school) and n.number = any(\(numbers))
            """,
            as: String.self, UUID.self, String.self, UUID?.self)
        {
            known[number] = Person(id: id, kind: kind, mergedID: mergedID)
        }
        return known
    }
}

extension Roster.Line {
    /// A number that means somebody of another kind: a pupil is no guard tomorrow.
    func refused(taken other: RosterKnown.Person, _ number: String) -> BadLine {
        switch other.kind {
        case "pupil": refused("number %@ is a pupil's: pupils, parents and staff share one set of numbers, so write a free one or none", number)
        case "guardian": refused("number %@ is a guardian's: pupils, parents and staff share one set of numbers, so write a free one or none", number)
        default: refused("number %@ is a member of staff's: pupils, parents and staff share one set of numbers, so write a free one or none", number)
        }
    }
}
