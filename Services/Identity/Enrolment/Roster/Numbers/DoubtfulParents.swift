import Events
import Foundation
import Kernel
import Postgres
import Tables

/// Holds back new parents whose line names the child by nothing but a number like 1, 2, 3. Such a number may only count the rows of some
/// list of pupils, and would show the parent whoever has it at the school.
struct DoubtfulParents {
    struct Child {
        let name: PersonName
        let className: ClassName?
        var parents: [RosterPerson] = []

        /// Whether the adult is a plausible parent of the child by surname.
        ///
        /// Another surname passes if a listed parent shares the child's and the child has no other parent of this
        /// gender.
        fileprivate func fits(_ adult: RosterPerson, beside listed: [RosterPerson]) -> Bool {
            let hasRival = (parents + listed).contains { $0.gender == adult.gender && $0.name != adult.name }
            return sharesSurname(with: adult) || !hasRival && listed.contains(where: sharesSurname)
        }

        private func sharesSurname(with adult: RosterPerson) -> Bool {
            !DoubtfulParents.stems(of: name).isDisjoint(with: DoubtfulParents.stems(of: adult.name))
        }

        fileprivate func has(_ adult: RosterPerson) -> Bool {
            parents.contains {
                !adult.number.isEmpty && $0.number == adult.number || $0.name.listed.foldedLine == adult.name.listed.foldedLine
            }
        }
    }

    /// The refusal text. When the report contains it, the page asks the user to confirm the parents.
    static let refusal =
        "The number %@ means %@, %@. If %@ is another child's parent, add a column «Ребёнок» with that child's surname and name."

    /// The children, keyed by list number.
    let children: [String: Child]
    /// Whether some pupils have no number from the school, as after a list whose row counter was ignored.
    let hasUnnumbered: Bool

    /// Returns whether a number could be a mere row counter: 1 to 9999, without leading zeros.
    static func isCount(_ number: String) -> Bool { Int(number).map { (1..<10_000).contains($0) && "\($0)" == number } ?? false }

    /// Refuses the doubtful parents' lines, and any line that names another class than the child's.
    ///
    /// A parent is doubtful if the school has unnumbered pupils, if the surname does not fit, or if most surnames do
    /// not: the rest then fit by chance.
    ///
    /// - Parameter isTrusted: whether the user has confirmed the doubtful parents.
    func refuse(in understood: inout WhoIsMeant.Understood<GuardianLine>, isTrusted: Bool) {
        let lines = understood.lines
        let new: [(place: Int, child: Child)] = lines.indices.compactMap { place in
            let line = lines[place].content
            guard case .number(_, nil) = line.child, Self.isCount(line.pupilNumber), let child = children[line.pupilNumber] else {
                return nil
            }
            return child.has(line.person) ? nil : (place, child)
        }
        let listed = Dictionary(grouping: lines.map(\.content), by: \.pupilNumber).mapValues { $0.map(\.person) }
        let strange = Set(
            new.filter { place, child in
                !child.fits(lines[place].content.person, beside: listed[lines[place].content.pupilNumber, default: []])
            }.map(\.place))
        let holdsAll = hasUnnumbered || strange.count * 2 > new.count
        var bad: [Int: BadLine] = [:]
        for (place, child) in new {
            let line = lines[place]
            let home = child.className?.text ?? "—"
            if let named = line.content.childsClass, named != child.className {
                bad[place] = line.refused(
                    "The number %@ means %@, %@, but the row names %@. Correct the class, or add a column «Ребёнок» with the child's surname and name.",
                    line.content.pupilNumber, child.name.full, home, named.text)
            } else if !isTrusted, holdsAll || strange.contains(place) {
                bad[place] = line.refused(Self.refusal, line.content.pupilNumber, child.name.full, home, line.content.person.name.full)
            }
        }
        understood.bad += lines.indices.compactMap { bad[$0] }
        understood.lines = lines.indices.filter { bad[$0] == nil }.map { lines[$0] }
    }

    /// The parts of a surname without the endings that tell a woman from a man.
    private static func stems(of name: PersonName) -> Set<Substring> {
        Set(
            name.surname.foldedLine.split { !$0.isLetter }.map { part in
                part.dropLast(["ая", "ий", "ый", "ой", "а", "a"].first { part.hasSuffix($0) }?.count ?? 0)
            })
    }
}

extension DoubtfulParents {
    /// - Parameter school: its code.
    init(about numbers: Set<String>, at school: String, in tx: borrowing Transaction) throws {
        var children: [String: Child] = [:]
        let rows = try tx.records(
            """
            select n.number, p.surname, p.given_name, p.patronymic, k.grade, k.letter, a.surname as adult_surname,
                a.given_name as adult_given, a.patronymic as adult_patronymic, a.gender, coalesce(m.number, '') as adult_number
            from school s join list_number n on n.school_id = s.id join person p on p.id = n.person_id
                join pupil u on u.person_id = p.id and u.school_id = s.id left join class k on k.id = u.class_id
                left join guardianship g on g.child_id = p.id and not g.ended and g.source <> 'family' left join person a on a.id = g.guardian_id
                left join list_number m on m.person_id = a.id and m.school_id = s.id
            where s.code = \(school) and n.number = any(\(Array(numbers.filter(Self.isCount))))
            """
        ) { row -> (number: String, child: Child, parent: RosterPerson?) in
            let gender = try row["gender", as: String?.self].flatMap(Gender.init(rawValue:)) ?? .female
            let name = try row.optionalName("adult_surname", "adult_given", "adult_patronymic")
            let number = try row["adult_number", as: String.self]
            let child = try Child(name: row.name(), className: row.optionalClassName())
            return (try row["number"], child, name.map { RosterPerson(number: number, name: $0, gender: gender) })
        }
        for (number, child, parent) in rows { children[number, default: child].parents += [parent].compactMap(\.self) }
        let hasUnnumbered = try tx.first(
            """
            select exists (
                select from school s join pupil u on u.school_id = s.id join person p on p.id = u.person_id
                where s.code = \(school) and not u.ended and p.roster_number like '0-%')
            """, as: Bool.self)
        self.init(children: children, hasUnnumbered: hasUnnumbered ?? false)
    }
}
