import Foundation
import Kernel
import Web

/// A subject as the API names it. A school types its subjects' names, and typed text never leaves through the API.
enum SubjectCode: String, APIChoice {
    case algebra, algebraAndCalculus, art, astronomy, behaviour, biology, chemistry, chinese, computing, ecology, economics, english
    case foreignLanguage, french, geography, geometry, german, history, historyOfRussia, individualProject, italian, law, literature
    case mathematics, music, nativeLanguage, nativeLiterature, naturalScience, physicalEducation, physics, reading, russian
    case safetyAndDefence, socialStudies, spanish, statistics, technicalDrawing, technology, worldAround, worldHistory
    case other

    private static let names: [String: SubjectCode] = [
        "Алгебра": .algebra, "Алгебра и начала математического анализа": .algebraAndCalculus, "Изобразительное искусство": .art,
        "Астрономия": .astronomy, Behaviour.subject: .behaviour, "Биология": .biology, "Химия": .chemistry, "Китайский язык": .chinese,
        "Информатика": .computing, "Экология": .ecology, "Экономика": .economics, "Английский язык": .english,
        "Иностранный язык": .foreignLanguage, "Французский язык": .french, "География": .geography, "Геометрия": .geometry,
        "Немецкий язык": .german, "История": .history, "История России": .historyOfRussia, "Индивидуальный проект": .individualProject,
        "Итальянский язык": .italian, "Право": .law, "Литература": .literature, "Математика": .mathematics, "Музыка": .music,
        "Родной язык": .nativeLanguage, "Родная литература": .nativeLiterature, "Естествознание": .naturalScience,
        "Физическая культура": .physicalEducation, "Физкультура": .physicalEducation, "Физика": .physics,
        "Литературное чтение": .reading, "Русский язык": .russian, "Основы безопасности и защиты Родины": .safetyAndDefence,
        "Обществознание": .socialStudies, "Испанский язык": .spanish, "Вероятность и статистика": .statistics,
        "Черчение": .technicalDrawing, "Технология": .technology, "Труд": .technology, "Труд (технология)": .technology,
        "Окружающий мир": .worldAround, "Всеобщая история": .worldHistory,
    ]
    private static let foldedNames: [String: SubjectCode] = Dictionary(names.map { ($0.key.foldedLine, $0.value) }) { $1 }

    init(name: String) { self = Self.foldedNames[name.foldedLine] ?? .other }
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
