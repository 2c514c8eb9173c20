import Directory
import Events
import Foundation
import Kernel

/// A person whom the reader may find, with everything by which a text can name him.
struct SearchCandidate: Sendable {
    enum Kind: Sendable, CaseIterable {
        case pupil, staff, parent, leaver
    }

    struct Child: Sendable {
        let id: UUID
        let name: PersonName
        let className: ClassName?
    }

    let kind: Kind
    let id: UUID
    let name: PersonName
    let formerNames: [String]
    /// Whether the text is his login, his number in the lists, or a parent's telephone that the school holds.
    var isExact: Bool
    /// Nil for a reader who does not keep the school's people.
    let login: String?
    /// The page that the result leads to; nil for a former parent, who has none.
    var address: String?
    /// A pupil's class, or the classes that a member of staff leads.
    var classIDs: [UUID] = []
    var className: ClassName?
    var children: [Child] = []
    var roles: [HeldRole] = []
    /// The words of his roles and subjects.
    var jobWords: [String] = []

    /// Returns how well all of some words name him, each a different part of one of his names; nil if one of them does not.
    ///
    /// - Parameter takesBeginnings: whether the first letters of a part are enough.
    func score(_ words: [String], takesBeginnings: Bool = true) -> Int? {
        let present: [Part] = Self.parts(surname: name.surname, given: name.given, patronymic: name.patronymic ?? "")
        let former: [[Part]] = formerNames.map { full in
            let pieces: [Substring] = full.split(separator: " ")
            return Self.parts(surname: pieces.prefix(2).joined(separator: " "), given: "", patronymic: pieces.dropFirst(2).joined())
        }
        let jobs: [Part] = jobWords.map { Part(text: $0, role: .job) }
        return ([present] + former).enumerated().compactMap { place, parts in
            // A patronymic's beginning counts only beside another word: «иванов» does not find every Иванович.
            let usable: [Part] = parts.map { words.count == 1 && $0.role == .patronymic ? Part(text: $0.text, role: .wholeOnly) : $0 }
            return Self.best(words[...], usable, jobs, takesBeginnings).map { place == 0 ? $0 + 1 : $0 }
        }.max()
    }

    private struct Part {
        enum Use {
            case name, patronymic, wholeOnly, job
        }

        let text: String
        let role: Use

        func score(_ word: String, _ takesBeginnings: Bool) -> Int? {
            if word == text { return role == .job ? 2 : 6 }
            if WordForms.isForm(word, ofName: text) { return role == .job ? 2 : 4 }
            guard takesBeginnings, role != .wholeOnly, role != .job || word.count >= 3, text.hasPrefix(word) else { return nil }
            return role == .name ? 2 : 0
        }
    }

    private static func parts(surname: String, given: String, patronymic: String) -> [Part] {
        (surname.foldedWords + given.foldedWords).map { Part(text: $0, role: .name) }
            + patronymic.foldedWords.map { Part(text: $0, role: .patronymic) }
    }

    /// Gives each word the free part of the name that it fits best, the longest word first; a job's word may fit several.
    private static func best(_ words: ArraySlice<String>, _ parts: [Part], _ jobs: [Part], _ takesBeginnings: Bool) -> Int? {
        var free: [Part] = parts
        var sum: Int = 0
        for word in words.sorted(by: { $0.count > $1.count }) {
            let fits: [(place: Int, score: Int)] = free.enumerated().compactMap { place, part in
                part.score(word, takesBeginnings).map { (place: place, score: $0) }
            }
            if let fit = fits.max(by: { $0.score < $1.score }) {
                free.remove(at: fit.place)
                sum += fit.score
            } else if let score = jobs.compactMap({ $0.score(word, takesBeginnings) }).max() {
                sum += score
            } else {
                return nil
            }
        }
        return sum
    }
}

/// The people whom one reading of a text names, the best first.
struct NamedPeople: Sendable {
    private(set) var people: [SearchCandidate] = []
    /// The words by which they were found.
    private(set) var words: [String] = []

    /// Tries all words as a name, then those that the catalogue does not know, then any one whole word of a sentence.
    ///
    /// - Parameter candidates: in the order of their names.
    init(_ query: SearchQuery, among candidates: [SearchCandidate], _ catalogue: SearchCatalogue) {
        let admitted: [SearchCandidate] = candidates.filter { query.admits($0.classIDs) }
        guard !query.words.isEmpty else {
            // A class alone lists its pupils and who leads it.
            if query.classes.count == 1 { people = admitted.filter { $0.kind == .pupil || $0.kind == .staff } }
            return
        }
        let unknown: [String] = query.words.filter { !catalogue.knows($0) }
        for tried in [query.words, unknown].withoutRepeats where people.isEmpty && tried.contains(where: { $0.count > 1 }) {
            people = Self.ranked(admitted) { $0.score(tried) }
            words = people.isEmpty ? [] : tried
        }
        guard people.isEmpty, query.words.count > 1, unknown.count < query.words.count else { return }
        let loose: [String] = query.words.filter { $0.count > 2 && !catalogue.isFiller($0) }
        let fitting: [[String]] = admitted.map { candidate in
            var named: SearchCandidate = candidate
            named.jobWords = []
            return loose.filter { named.score([$0], takesBeginnings: false) != nil }
        }
        guard let most = fitting.map(\.count).max(), most > 0 else { return }
        people = zip(admitted, fitting).filter { $0.1.count == most }.map(\.0)
        words = fitting.filter { $0.count == most }.flatMap(\.self).withoutRepeats
    }

    private static func ranked(_ candidates: [SearchCandidate], by score: (SearchCandidate) -> Int?) -> [SearchCandidate] {
        let scored: [(candidate: SearchCandidate, score: Int)] = candidates.compactMap { one in score(one).map { (one, $0) } }
        return scored.sorted { $0.score > $1.score }.map(\.candidate)
    }
}
