import Directory
import Events
import Foundation
import Kernel

/// The actions, sections and guides that the search finds, with the words that people use for them, as `Views/search.json` lists them.
struct SearchCatalogue: Decodable, Sendable {
    /// Words of both languages, written with spaces between them. Each also stands for its inflected forms.
    struct Words: Decodable, Sendable {
        let all: [String]

        init(from decoder: any Decoder) throws { all = try decoder.singleValueContainer().decode(String.self).foldedWords }

        init(all: [String]) { self.all = all }

        func hasForm(_ typed: String) -> Bool { all.contains { WordForms.isForm(typed, ofWord: $0) } }

        /// Returns how well some typed words fit: two points for a form of a word, and one for its first letters.
        func score(_ typed: [String]) -> Int {
            typed.reduce(0) { sum, word in sum + (hasForm(word) ? 2 : word.count >= 3 && all.contains { $0.hasPrefix(word) } ? 1 : 0) }
        }
    }

    /// Where an action is done, and the permission that this needs.
    struct Target: Decodable, Sendable {
        private enum CodingKeys: CodingKey { case address, permission, isForm }

        /// It may have `{school}`, and `{pupil}` or `{class}`.
        let address: String
        let permission: Permission
        /// Whether the address takes a POST.
        let isForm: Bool

        init(from decoder: any Decoder) throws {
            let values = try decoder.container(keyedBy: CodingKeys.self)
            let name: String = try values.decode(String.self, forKey: .permission)
            guard let known = Permission.all.first(where: { $0.name == name }) else {
                throw DecodingError.dataCorruptedError(forKey: .permission, in: values, debugDescription: "\(name) is no permission")
            }
            permission = known
            address = try values.decode(String.self, forKey: .address)
            isForm = try values.decodeIfPresent(Bool.self, forKey: .isForm) ?? false
        }

        func address(at school: UUID, about subject: UUID? = nil) -> String {
            let id: String = subject?.text ?? ""
            return address.replacing("{school}", with: school.text).replacing("{pupil}", with: id).replacing("{class}", with: id)
        }
    }

    struct Action: Decodable, Sendable {
        /// The title in English; the catalogue of translations has the Russian.
        let title: String
        let words: Words
        /// The reader must have one of these sections; nil if the permissions decide alone.
        let sections: Set<String>?
        /// The module that the school must have, where the sections do not imply it.
        let module: String?
        /// Whether it is offered only where the school keeps its marks in Zvonok.
        let needsMarks: Bool?
        let ofSchool: Target?
        /// The same action about a pupil whom the text names.
        let ofPupil: Target?
        /// The same action about a class that the text names.
        let ofClass: Target?
        /// An English sentence below the title.
        let hint: String?
        /// The roles whose holders are named below the title, for a reader who cannot do it himself.
        let helpers: Set<Role>?
    }

    struct Guide: Decodable, Sendable {
        let title: String
        let words: Words
        /// The reader must have one of these sections; nil for a guide for everybody.
        let sections: Set<String>?
        /// Whether it is offered only where the school keeps its marks in Zvonok.
        let needsMarks: Bool?
        let address: String
    }

    /// More than any words can score, so that an entry is the first for its own title.
    private static let wholeTitleScore: Int = 100

    /// The words of a sentence that name nothing.
    let fillers: Words
    /// Of two that fit equally well, the earlier is shown first.
    let actions: [Action]
    /// The words for the menu's sections besides their titles, by section.
    let sections: [String: Words]
    let guides: [Guide]

    static let file: URL = Bundle.module.bundleURL.appendingPathComponent("Views/search.json")

    static let shared: SearchCatalogue = {
        do {
            return try JSONDecoder().decode(SearchCatalogue.self, from: Data(contentsOf: file))
        } catch {
            fatalError("\(file.path): \(error)")
        }
    }()

    func isFiller(_ typed: String) -> Bool {
        fillers.all.contains { $0 == typed || $0.count > 4 && WordForms.isForm(typed, ofWord: $0) }
    }

    /// Returns how well some typed words name an entry, and which of them do; nil if none does.
    ///
    /// - Parameter titles: the entry's title in English and in the reader's language.
    func fit(of typed: [String], titles: [String], words listed: Words?) -> (score: Int, words: [String])? {
        guard !typed.isEmpty else { return nil }
        let titleWords: [[String]] = titles.map(\.foldedWords)
        if titleWords.contains(typed) { return (Self.wholeTitleScore, typed) }
        let own: Words = Words(all: titleWords.flatMap(\.self) + (listed?.all ?? []))
        let telling: [String] = typed.filter { !isFiller($0) }.withoutRepeats
        // Fillers count where nothing else is typed, and then all must fit: «кого нет», «школа».
        let fitting: [String] = (telling.isEmpty ? typed : telling).filter { own.score([$0]) > 0 }
        guard telling.isEmpty ? fitting == typed : !fitting.isEmpty else { return nil }
        return (own.score(fitting), fitting)
    }

    /// Returns whether a typed word is a filler, or a word of anything in the catalogue.
    func knows(_ typed: String) -> Bool {
        isFiller(typed) || actions.contains { $0.words.hasForm(typed) } || sections.values.contains { $0.hasForm(typed) }
            || guides.contains { $0.words.hasForm(typed) }
    }
}
