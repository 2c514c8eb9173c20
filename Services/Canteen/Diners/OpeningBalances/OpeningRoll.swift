import Directory
import Foundation
import Kernel
import Postgres
import Tables

/// The pupils whom a list of opening balances may name: the present ones, and those of the school's earlier lists (IN-4).
struct OpeningRoll {
    enum Match {
        case pupil(ChildRecord)
        case none(why: Sentence)
    }

    private struct Candidate {
        let child: ChildRecord
        let words: [String]
        /// The present class at this school, and those that earlier lists have written.
        let classes: [ClassName]
        let formerNumbers: Set<Substring>

        func has(_ formerNumber: String?) -> Bool { formerNumber.map { formerNumbers.contains(OpeningRoll.withoutZeros($0)) } ?? false }
    }

    /// The present pupils whom no earlier list names.
    let unlisted: [ChildRecord]
    let sent: SentBalances
    /// The names of all its pupils.
    let names: [UUID: String]
    private let bySurname: [String: [Candidate]]

    /// - Parameter lists: the school's, the newest first.
    init(of school: UUID, after lists: [OpeningList], in tx: borrowing Transaction) throws {
        let present: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
        var earlier: [UUID: [OpeningList.Row]] = [:]
        for list in lists where list.stands {
            for row in list.rows { if let person = row.personID { earlier[person, default: []].append(row) } }
        }
        let gone: [ChildRecord] = try Directory.children(Array(Set(earlier.keys).subtracting(present.map(\.id))), in: tx)
        let candidates: [Candidate] = (present + gone).map { child in
            let rows: [OpeningList.Row] = earlier[child.id] ?? []
            let own: [ClassName] = child.schoolID == school ? [child.className].compactMap(\.self) : []
            return Candidate(
                child: child, words: child.name?.full.foldedWords ?? [], classes: own + rows.compactMap { ClassName($0.className) },
                formerNumbers: Set(rows.compactMap(\.formerNumber).map(Self.withoutZeros)))
        }
        unlisted = present.filter { earlier[$0.id] == nil }
        sent = SentBalances(lists)
        names = Dictionary((present + gone).map { ($0.id, $0.listedName) }) { first, _ in first }
        bySurname = Dictionary(grouping: candidates) { $0.words.first ?? "" }
    }

    /// Finds the one pupil of a row. Namesakes are told apart by the class, the pupil code, or an earlier list's former number.
    func match(name: String, className: String, pupilCode: String, formerNumber: String?) -> Match {
        let words: [String] = name.foldedWords
        guard words.count > 1 else { return .none(why: Sentence("Write the pupil's surname and name.")) }
        var found: [Candidate] = Set([words[0], words[words.count - 1]]).flatMap { bySurname[$0] ?? [] }
            .filter { ImportCategories.fits(words, $0.words) }
        guard let first = found.first else { return .none(why: Sentence("The school has no such pupil: check the spelling.")) }
        if !pupilCode.isEmpty {
            found = found.filter { $0.child.pupilCode.folded == pupilCode.folded }
            if found.isEmpty { return .none(why: Sentence("No pupil of this name has the pupil code %@.", pupilCode)) }
        } else if !className.isEmpty {
            let written: ClassName? = ClassName(className)
            found = found.filter { candidate in
                candidate.classes.contains { $0 == written } || candidate.classes.isEmpty && candidate.has(formerNumber)
            }
            if found.isEmpty {
                return .none(why: Sentence("A pupil of this name is in %@, not in %@.", first.classes.first?.text ?? "—", className))
            }
        }
        if found.count > 1 { found = found.filter { $0.has(formerNumber) } }
        guard found.count == 1 else { return .none(why: Self.hint(aboutNamesakes: words, hasClass: !className.isEmpty)) }
        return .pupil(found[0].child)
    }

    /// Asks only for what the row lacks.
    static func hint(aboutNamesakes words: [String], hasClass: Bool) -> Sentence {
        let isFull: Bool = words.count > 2 && words.allSatisfy { $0.count > 1 }
        return switch (hasClass, isFull) {
        case (false, false): Sentence("Several pupils have this name: add the class, the patronymic or a column «ИДН».")
        case (false, true): Sentence("Several pupils have this name: add the class or a column «ИДН».")
        case (true, false): Sentence("Several pupils of this class have this name: write it in full, or add a column «ИДН».")
        case (true, true): Sentence("Several pupils of this class have this name: add a column «ИДН».")
        }
    }

    static func withoutZeros(_ number: String) -> Substring { number.drop { $0 == "0" } }
}
