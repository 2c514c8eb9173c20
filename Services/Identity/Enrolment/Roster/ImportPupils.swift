import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// A batch of `pupils.csv`: people with a place and, when they are new, with an account number and a pupil code.
struct ImportPupils: Sendable {
    /// Of one school.
    let lines: [Roster.Line<PupilLine>]
    /// For a pupil who is entered on a page.
    var firstDay = FirstDay.notSaid
    /// For the operator's command, which may take a pupil from another school.
    var joinsSchools = false

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        guard let school = try RosterKnown.schools(in: transaction)[lines.first?.content.school ?? ""] else {
            step.report.badLines = lines.map { $0.refused("there is no school «%@»", $0.content.school) }
            return step
        }
        let classes = try RosterKnown.classes(in: transaction)
        let known = try RosterKnown.people(lines.map(\.content.person.number), at: school, in: transaction)
        // A closed school's list still corrects the pupils whom it has.
        let isClosed: Bool = try ChangeSchool.isClosed(school, now: Date(), in: transaction)
        let enrolled: SQL = "select person_id from pupil where school_id = \(school) and not ended"
        let present: Set<UUID> = try isClosed ? Set(transaction.rows(enrolled, as: UUID.self)) : []
        var places: [String: (school: UUID, schoolClass: UUID)] = [:]
        var entries: [UpsertPeople.Entry] = []
        for line in lines {
            let pupil = line.content
            guard let schoolClass = classes[.init(school: school, name: pupil.className)] else {
                step.report.badLines.append(line.refused("the school has no class %@", "\(pupil.className)"))
                continue
            }
            if let other = known[pupil.person.number], other.kind != "pupil" {
                step.report.badLines.append(line.refused(taken: other, pupil.person.number))
                continue
            }
            if isClosed, known[pupil.person.number].map({ present.contains($0.id) }) != true {
                step.report.badLines.append(line.refused("the school «%@» is closed, and admits no pupils", pupil.school))
                continue
            }
            places[pupil.person.number] = (school, schoolClass)
            entries.append(
                UpsertPeople.Entry(
                    number: pupil.person.number, name: pupil.person.name, gender: pupil.person.gender,
                    birthDate: pupil.birthDate, fingerprint: pupil.fingerprint, lacking: pupil.person.lacking))
        }
        guard !entries.isEmpty else { return step }
        let good = lines.map(\.content).filter { places[$0.person.number] != nil }
        let renumbered = try GiveNumbers.to(good, at: school, in: transaction)
        if joinsSchools {
            try JoinAcrossSchools(school: school, claims: good.map(NumberClaim.init)).run(in: transaction)
            let refused = try noteMoves(of: lines.filter { places[$0.content.person.number] != nil }, to: school, &step, in: transaction)
            entries.removeAll { refused.contains($0.number) }
        }
        let people = try UpsertPeople(kind: "pupil", school: school, entries: entries).run(in: transaction)

        let placed = entries.compactMap { entry -> (UUID, UUID, UUID)? in
            guard let id = people.ids[entry.number], people.touched.contains(id), let place = places[entry.number]
            else { return nil }
            return (id, place.school, place.schoolClass)
        }
        let numbers = try Self.newNumbers(placed.count, in: transaction)
        let firstDays = try PupilDates.ofNewcomers(to: placed.map(\.2), in: transaction)
        let taken: Set<String> = Set(entries.map(\.number))
        let listed: [(UUID, PupilLine)] = good.compactMap { line in
            taken.contains(line.person.number) ? people.ids[line.person.number].map { ($0, line) } : nil
        }
        let past: PupilsPast = PupilsPast(school: school, pupils: Dictionary(listed) { first, _ in first })
        let dated: [UUID] = listed.filter { $0.1.admittedOn != nil }.map(\.0)
        let movements = try Movements(of: Array(Set(placed.map(\.0) + dated)), in: transaction)
        let moved = try transaction.rows(
            """
            insert into pupil as u (person_id, school_id, class_id, account_number, pupil_code, since_on)
            select * from unnest(\(placed.map(\.0))::uuid[], \(placed.map(\.1))::uuid[], \(placed.map(\.2))::uuid[],
                                 \(numbers.accounts)::text[], \(numbers.codes)::text[], \(placed.map { firstDays[$0.2] })::date[])
            on conflict (person_id) do update set school_id = excluded.school_id, class_id = excluded.class_id,
                ended = false, version = u.version + 1
            where (u.school_id, u.class_id, u.ended) is distinct from (excluded.school_id, excluded.class_id, false)
            returning u.person_id
            """,
            as: UUID.self)
        for pupil in moved { _ = try PupilDates(of: pupil).begin(firstDay, in: transaction) }

        let admitted: PupilsPast.Outcome = try past.admit(in: transaction)
        step.guesses = admitted.guesses
        if placed.contains(where: {
            people.added.contains($0.0) && firstDays[$0.2] != nil && past.pupils[$0.0]?.admittedOn == nil
        }) {
            step.guesses.append(
                Sentence("New pupils without a day of admission count from today, if their class had pupils before."))
        }

        var touched = TouchedPeople()
        touched.people = people.touched
        touched.pupils = Set(moved + renumbered + admitted.changed)
        touched.rights = people.touched
        try touched.publish(to: outbox, in: transaction)
        try movements.note(outbox, sparingEarlierYearsOf: Set(admitted.changed), in: transaction)
        let changed: Set<UUID> = people.changed.union(admitted.changed + (try past.writeAddresses(in: transaction)))
            .subtracting(people.added)
        step.report.pupils.added = people.added.count
        step.report.pupils.changed = changed.count
        step.report.pupils.unchanged = entries.count - people.added.count - changed.count
        step.trace = ImportTrace(added: Array(people.added), changed: Array(changed))
        return step
    }

    /// Says who comes from another school.
    ///
    /// - Returns: the numbers of those who stay there, because number, name or birthday differ.
    private func noteMoves(
        of lines: [Roster.Line<PupilLine>], to school: UUID, _ step: inout ImportStep, in transaction: borrowing Transaction
    ) throws -> Set<String> {
        let elsewhere = try transaction.records(
            """
            select \(NumberOwner.columns), s.code, p.roster_number
            from list_number n join person p on p.id = n.person_id join pupil u on u.person_id = p.id join school s on s.id = u.school_id
            where n.school_id = \(school) and n.number = any(\(lines.map(\.content.person.number))) and s.id <> \(school) order by n.number
            """
        ) { row in
            try (owner: NumberOwner(row: row), code: row["code", as: String.self], number: row["roster_number", as: String?.self])
        }
        var refused: Set<String> = []
        for (owner, code, numberThere) in elsewhere {
            // A line that says what it said before his transfer does not bring him back.
            guard let line = lines.first(where: { $0.content.person.number == owner.number }), line.content.fingerprint != owner.lastLine
            else { continue }
            if numberThere == owner.number, NumberClaim(line.content).agrees(with: owner) {
                step.report.noteMoves(
                    ["\(owner.name.full) (\(owner.number)) moves from \(code) to \(line.content.school): number, name and birthday agree"])
            } else {
                step.report.badLines.append(line.refused("%@ learns at another school: he comes by a transfer", owner.number))
                refused.insert(owner.number)
            }
        }
        return refused
    }

    /// Account numbers and pupil codes that nobody has; those of children who have theirs are not used.
    static func newNumbers(_ count: Int, in transaction: borrowing Transaction) throws -> (accounts: [String], codes: [String]) {
        var generator = SystemRandomNumberGenerator()
        var accounts: Set<String> = []
        var codes: Set<String> = []
        while accounts.count < count || codes.count < count {
            while accounts.count < count { accounts.insert(AccountNumber.random(using: &generator).text) }
            while codes.count < count { codes.insert(PupilCode.random(using: &generator).text) }
            for (account, code) in try transaction.rows(
                """
                select account_number, pupil_code from pupil
                where account_number = any(\(Array(accounts))) or pupil_code = any(\(Array(codes)))
                """,
                as: String.self, String.self)
            {
                accounts.remove(account)
                codes.remove(code)
            }
        }
        return (Array(accounts), Array(codes))
    }
}
