import Directory
import Foundation
import Kernel
import Lists
import Tables

/// Asks what the names mean that a table brings to its classes: a subject that the school calls otherwise, a new one, or unnamed hours.
struct SubjectMeanings {
    enum Meaning: Equatable {
        case subject(String)
        case remainder
    }

    /// A name of the table, with the school's subject that it likeliest is. Classes that differ in this are asked about apart.
    private struct Doubt: Hashable {
        let name: String
        let likeliest: String?
    }

    private static let maximumQuestions: Int = 60
    private static let maximumChoices: Int = 40
    private static let foreign: String = "иностранный"
    private static let languages: Set<String> = ["английский", "немецкий", "французский", "испанский", "итальянский", "китайский"]
    /// The folded names that schools give one subject.
    private static let families: [[String]] = [
        ["физическая культура", "физкультура", "физ ра", "физра"], ["изобразительное искусство", "изо", "рисование"],
        ["труд технология", "труд", "технология"], ["литературное чтение", "чтение"], ["информатика", "информатика и икт"],
        ["основы безопасности и защиты родины", "обзр", "основы безопасности жизнедеятельности", "обж"],
        ["основы религиозных культур и светской этики", "орксэ"], ["основы духовно нравственной культуры народов россии", "однкнр"],
        ["алгебра и начала математического анализа", "алгебра и начала анализа", "алгебра"],
    ]

    private(set) var questions: [ListQuestion] = []
    /// The meanings by name and class. A name that is read as it stands has none.
    private var meanings: [String: [UUID: Meaning]] = [:]

    init() {}

    /// - Parameters:
    ///   - items: the table's, with their names as they stand.
    ///   - replaced: the classes whose curriculum the table replaces.
    ///   - lessons: the names that are not «внеурочная деятельность».
    init(_ items: [CurriculumItem], replaced: Set<UUID>, lessons: Set<String>, _ context: CurriculumContext, answers: [String: String]) {
        let own: [String] = context.subjects
        let known: Set<String> = Set(own)
        let listed: [UUID: [String]] = Self.subjects(of: items)
        let present: [UUID: [String]] = Self.subjects(of: context.curriculum.items)
        let taught: Set<String> = Set(items.filter { !$0.teachers.isEmpty }.map(\.subject))
        let families: [String: String] = Dictionary(uniqueKeysWithValues: known.union(items.map(\.subject)).map { ($0, Self.family($0)) })
        var doubts: [Doubt] = []
        var classes: [Doubt: [ClassRecord]] = [:]
        var candidates: [Doubt: [String]] = [:]
        for record in context.groups.classes {
            let new: [String] = listed[record.id] ?? []
            let old: [String] = present[record.id] ?? []
            let lost: [String] = replaced.contains(record.id) ? old.filter { !new.contains($0) } : []
            let others: [String] = own.filter { !new.contains($0) }
            for name in new where !old.contains(name) {
                let isKnown: Bool = known.contains(name)
                let family: String = families[name] ?? name
                let likeliest: String? = (isKnown ? lost : lost + others).first {
                    families[$0] == family || family == Self.foreign && Self.languages.contains(families[$0] ?? "")
                }
                let mayBeUnnamed: Bool = !taught.contains(name) && !Kernel.SchoolSubjects.usual.contains(name)
                guard likeliest != nil || !isKnown && lessons.contains(name) && (mayBeUnnamed || !lost.isEmpty) else { continue }
                let doubt: Doubt = Doubt(name: name, likeliest: likeliest)
                if classes[doubt] == nil { doubts.append(doubt) }
                classes[doubt, default: []].append(record)
                candidates[doubt, default: []] += lost
            }
        }
        for doubt in (doubts.filter { $0.likeliest != nil } + doubts.filter { $0.likeliest == nil }).prefix(Self.maximumQuestions) {
            ask(doubt, in: classes[doubt] ?? [], among: candidates[doubt] ?? [], at: context.school, answers: answers)
        }
    }

    /// Whether every name is read as it stands.
    var isEmpty: Bool { meanings.isEmpty }

    func meaning(of name: String, in classes: [UUID]) -> Meaning? { classes.compactMap { meanings[name]?[$0] }.first }

    private mutating func ask(_ doubt: Doubt, in classes: [ClassRecord], among lost: [String], at school: UUID, answers: [String: String]) {
        // A subject's name may be longer than an answer.
        func value(_ subject: String) -> String { UUID.derived(from: school, subject).text }
        let subjects: [String] = Array(([doubt.likeliest].compactMap(\.self) + lost.sorted()).withoutRepeats.prefix(Self.maximumChoices))
        var choices: [ListQuestion.Choice] = subjects.map { .init(value($0), Sentence("The school's subject «%@»", $0)) }
        choices += [
            .init("new", Sentence("A subject of its own")), .init("remainder", Sentence("No subject: these hours are not named yet")),
        ]
        let question: ListQuestion = ListQuestion(
            "subject \(doubt.name) = \(doubt.likeliest ?? "")",
            Sentence("«%@» is new to %@. What is it?", doubt.name, classes.map(\.name.compact).joined(separator: ", ")), among: choices,
            proposed: doubt.likeliest.map(value) ?? (HoursLabel.isVague(doubt.name) ? "remainder" : "new"), isRequired: false,
            answers: answers)
        questions.append(question)
        let same: Meaning? = subjects.first { value($0) == question.value }.map(Meaning.subject)
        guard let meaning = question.value == "remainder" ? Meaning.remainder : same else { return }
        for record in classes { meanings[doubt.name, default: [:]][record.id] = meaning }
    }

    private static func subjects(of items: [CurriculumItem]) -> [UUID: [String]] {
        var found: [UUID: [String]] = [:]
        for item in items {
            for id in item.classes { found[id, default: []].append(item.subject) }
        }
        return found.mapValues(\.withoutRepeats)
    }

    /// Returns a text that the names of one subject have in common: the folded words of its full name, or a language's adjective.
    static func family(_ name: String) -> String {
        let words: [String] = name.foldedWords
        let rest: [String] = words.filter { $0 != foreign && $0 != "язык" }
        if rest.isEmpty, words.contains(foreign) { return foreign }
        if rest.count == 1, languages.contains(rest[0]) { return rest[0] }
        let line: String = words.joined(separator: " ")
        return families.first { $0.contains(line) }?.first ?? line
    }
}
