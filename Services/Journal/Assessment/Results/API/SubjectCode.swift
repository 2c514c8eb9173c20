import Foundation
import Kernel
import Web

/// A subject as the API names it. A school types its subjects' names, and typed text never leaves through the API.
enum SubjectCode: String, APIChoice {
    case algebra, algebraAndCalculus, art, astronomy, behaviour, biology, chemistry, chinese, computing, ecology, economics, english
    case foreignLanguage, french, geography, geometry, german, history, historyOfRussia, individualProject, italian, law, literature
    case mathematics, music, nativeLanguage, nativeLiterature, naturalScience, physicalEducation, physics, reading
    case religionAndEthics, russian, safetyAndDefence, socialStudies, spanish, statistics, technicalDrawing, technology, worldAround
    case worldHistory, other

    /// The subjects' full names. ``SubjectMeanings`` knows their abbreviations and other names.
    private static let names: [String: SubjectCode] = [
        "Алгебра": .algebra, "Алгебра и начала математического анализа": .algebraAndCalculus, "Изобразительное искусство": .art,
        "Астрономия": .astronomy, Behaviour.subject: .behaviour, "Биология": .biology, "Химия": .chemistry, "Китайский": .chinese,
        "Информатика": .computing, "Экология": .ecology, "Экономика": .economics, "Английский": .english,
        "Иностранный": .foreignLanguage, "Французский": .french, "География": .geography, "Геометрия": .geometry,
        "Немецкий": .german, "История": .history, "История России": .historyOfRussia, "Индивидуальный проект": .individualProject,
        "Итальянский": .italian, "Право": .law, "Литература": .literature, "Математика": .mathematics, "Музыка": .music,
        "Родной язык": .nativeLanguage, "Родная литература": .nativeLiterature, "Естествознание": .naturalScience,
        "Физическая культура": .physicalEducation, "Физика": .physics, "Литературное чтение": .reading,
        "Основы религиозных культур и светской этики": .religionAndEthics, "Русский язык": .russian,
        "Основы безопасности и защиты Родины": .safetyAndDefence, "Обществознание": .socialStudies, "Испанский": .spanish,
        "Вероятность и статистика": .statistics, "Черчение": .technicalDrawing, "Труд (технология)": .technology,
        "Окружающий мир": .worldAround, "Всеобщая история": .worldHistory,
    ]
    private static let codes: [[String]: SubjectCode] = Dictionary(names.map { ($0.key.foldedWords, $0.value) }) { $1 }

    init(name: String) { self = Self.codes[name.foldedWords] ?? Self.codes[SubjectMeanings.family(name).foldedWords] ?? .other }
}

/// The codes and identifiers of a school's subjects, each worked out once for a page.
struct CodedSubjects {
    struct Subject: Sendable {
        /// Tells subjects apart even if they have one code.
        let id: UUID
        let code: SubjectCode
    }

    private let school: UUID
    private var known: [String: Subject] = [:]

    init(of school: UUID) { self.school = school }

    mutating func subject(named name: String) -> Subject {
        if let subject = known[name] { return subject }
        let subject: Subject = Subject(id: .derived(from: school, "subject \(name)"), code: SubjectCode(name: name))
        known[name] = subject
        return subject
    }
}
