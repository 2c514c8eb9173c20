import Kernel
import Tables

/// What stands in a cell of the grid: one lesson, or those of several groups or weeks.
struct HallCell: Sendable, Equatable {
    struct Part: Sendable, Hashable {
        var subject = ""
        var teachers: [String] = []
        var rooms: [String] = []
        var group: String?
        var weeks: NamedWeeks?
    }

    let parts: [Part]
    /// Whether a bare number of one digit was taken for a room, as in «Музыка 5».
    private(set) var hasGuessedRoom = false
    /// Whether nothing stands on one side of a slash, as in «Химия/»: the lesson may be one group's or every other
    /// week's.
    private(set) var hasEmptyHalf = false
    /// Whether its lines are labelled, so that nothing was guessed.
    private var isLabelled: Bool = false

    /// The subjects in whose names a room, a group or a week may have stayed.
    var doubtfulSubjects: [String] {
        (isLabelled ? [] : parts).map(\.subject).filter { subject in
            subject.contains("ч/н") || subject.contains("н/ч") || !subject.contains("3D") && subject.contains(where: \.isNumber)
        }
    }

    /// Whether every part has a word for its subject.
    var hasSubjects: Bool { isLabelled || parts.allSatisfy { $0.subject.contains(where: \.isLetter) } }

    /// The parts as read in a column that belongs to one group: there a subject in several rooms is one lesson.
    var undivided: [Part] {
        guard var whole = parts.first, parts.allSatisfy({ ($0.subject, $0.group, $0.weeks) == (whole.subject, nil, whole.weeks) }) else {
            return parts
        }
        for part in parts {
            whole.rooms += part.rooms.filter { !whole.rooms.contains($0) }
            whole.teachers += part.teachers.filter { !whole.teachers.contains($0) }
        }
        return [whole]
    }

    /// Parses a cell's text; nil for an hour without a lesson.
    ///
    /// - Parameters:
    ///   - rooms: the rooms named in neighbouring cells; if there are none, rooms are looked for after the subject.
    ///   - teachers: the teachers named in neighbouring cells.
    init?(_ text: String, rooms: [String] = [], teachers: [String] = []) {
        if var part = Self.labelled(text) {
            part.rooms += rooms
            part.teachers += teachers
            parts = [part]
            isLabelled = true
            return
        }
        let tokens = Self.tokens(text)
        var pieces = [Part()]
        var separator = ""
        var index = 0
        var isGuessed = false
        while index < tokens.count {
            let token = tokens[index]
            let last = pieces.count - 1
            let hasSubject = !pieces[0].subject.isEmpty
            if Self.separators.contains(token) {
                (separator, index) = (separator == "/" ? separator : token, index + 1)
                continue
            }
            if let (marks, length) = Self.marks(at: index, in: tokens, takesBareRooms: hasSubject && rooms.isEmpty) {
                isGuessed = isGuessed || token.count == 1 && marks == [.room(token)]
                for mark in marks { Self.add(mark, to: &pieces) }
                (separator, index) = ("", index + length)
                continue
            }
            if hasSubject, let mark = Self.markBehindSubject(at: index, in: tokens, separator: separator, of: pieces[last]) {
                Self.add(mark, to: &pieces)
                (separator, index) = ("", index + 1)
                continue
            }
            let isClosed = !(pieces[last].rooms + pieces[last].teachers).isEmpty && !token.hasPrefix("(")
            if pieces[last].subject.isEmpty {
                pieces[last].subject = token
            } else if isClosed || separator == "/" || separator == "\n" && token.first?.isUppercase == true {
                pieces.append(Part(subject: token))
            } else {
                pieces[last].subject += (separator == "," ? ", " : " ") + token
            }
            (separator, index) = ("", index + 1)
        }
        for index in pieces.indices.dropFirst() where pieces[index].subject.isEmpty { pieces[index].subject = pieces[index - 1].subject }
        Self.share(rooms, as: \.rooms, among: &pieces)
        Self.share(teachers, as: \.teachers, among: &pieces)
        parts = pieces.filter { !Self.isBlank($0.subject) }.flatMap { piece in
            (0..<max(1, piece.rooms.count, piece.teachers.count)).map { index in
                func one(_ all: [String]) -> [String] { all.count == 1 ? all : Array(all.dropFirst(index).prefix(1)) }
                return Part(
                    subject: piece.subject, teachers: one(piece.teachers), rooms: one(piece.rooms), group: piece.group, weeks: piece.weeks)
            }
        }
        hasGuessedRoom = isGuessed
        hasEmptyHalf = text.contains("/") && (tokens.first == "/" || tokens.last == "/" || pieces.contains { Self.isBlank($0.subject) })
        if parts.isEmpty { return nil }
    }

    /// Whether a cell only says that there is no lesson.
    static func isBlank(_ text: String) -> Bool {
        !text.contains { $0.isLetter || $0.isNumber } || ["окно", "нет", "нет урока", "х", "x"].contains(text.lowercased())
    }

    /// Whether a cell has only the quotes or strokes that mean «the same».
    static func isDitto(_ text: String) -> Bool { isBlank(text) && (text.contains("//") || text.contains(where: "\"«»“”„〃".contains)) }

    /// The teachers and rooms of a cell that has nothing else, as below a subject or beside it.
    static func additions(_ text: String) -> Part? {
        let tokens = tokens(text)
        var pieces = [Part()]
        var index = 0
        while index < tokens.count {
            if let (marks, length) = marks(at: index, in: tokens, takesBareRooms: true) {
                for mark in marks { add(mark, to: &pieces) }
                index += length
            } else {
                guard separators.contains(tokens[index]) || isSurname(tokens[index]) else { return nil }
                if isSurname(tokens[index]) { pieces[0].teachers.append(tokens[index]) }
                index += 1
            }
        }
        return pieces.count == 1 && pieces[0].group == nil && pieces[0].weeks == nil ? pieces[0] : nil
    }

    /// The names in a column of rooms or teachers: `201/203`, «с/з».
    static func list(_ text: String) -> [String] {
        tokens(text).split(whereSeparator: separators.contains).map { $0.joined(separator: " ") }.filter { !isBlank($0) }
    }

    /// Distributes rooms or teachers over a cell's subjects in order, as in «Информатика / Технология 204/101».
    /// A single one goes to every subject.
    private static func share(_ given: [String], as key: WritableKeyPath<Part, [String]>, among pieces: inout [Part]) {
        let last = pieces.count - 1
        let trailing = pieces.dropLast().allSatisfy { $0[keyPath: key].isEmpty } && pieces[last][keyPath: key].count > 1
        let all = trailing ? pieces[last][keyPath: key] + given : given
        if trailing { pieces[last][keyPath: key] = [] }
        for index in pieces.indices {
            pieces[index][keyPath: key] += all.count == 1 ? all : Array(all.dropFirst(index).prefix(index == last ? all.count : 1))
        }
    }

    // MARK: Words

    private enum Mark: Equatable {
        case teacher(String)
        case room(String)
        case group(String)
        case weeks(NamedWeeks)
    }

    private static let separators = ["/", ",", "\n"]
    private static let halls: Set<String> = [
        "сз", "спз", "спзал", "спортзал", "спортивныйзал", "аз", "актзал", "актовыйзал", "бз", "мз", "большойзал", "малыйзал", "зал",
        "бассейн", "стадион", "мастерская", "мастерские", "библиотека",
    ]
    private static let roomWords = ["каб", "к", "кабинет", "ауд", "аудитория"]
    private static let parityWords = ["неч", "нечет", "нечетн", "нечетная", "чет", "четн", "четная", "числитель", "знаменатель"]
    private static let groupWords = ["гр", "группа", "пг", "пгр", "подгр", "подгруппа"]
    private static let surnameEndings = [
        "ов", "ова", "ев", "ева", "ёв", "ёва", "ин", "ина", "ын", "ына", "кий", "ая", "ко", "ук", "юк", "ич",
    ]

    private static func add(_ mark: Mark, to pieces: inout [Part]) {
        let last = pieces.count - 1
        switch mark {
        case .teacher(let name): pieces[last].teachers.append(name)
        case .room(let name): pieces[last].rooms.append(NumberSpelling.label(name))
        case .group(let name): if pieces[last].group == nil { pieces[last].group = name } else { pieces.append(Part(group: name)) }
        case .weeks(let weeks): if pieces[last].weeks == nil { pieces[last].weeks = weeks } else { pieces.append(Part(weeks: weeks)) }
        }
    }

    /// Splits a cell into words and separators, with bracketed text as one token.
    /// The slash of «с/з» separates nothing; a wide gap counts as a new line.
    private static func tokens(_ text: String) -> [String] {
        let letters = Array(text)
        var tokens: [String] = []
        var word = ""
        var blanks = 0
        func close(with token: String? = nil) {
            tokens += (parted(word) + [token ?? ""]).filter { !$0.isEmpty }
            word = ""
        }
        for (index, letter) in letters.enumerated() {
            blanks = letter.isWhitespace ? blanks + 1 : 0
            if word.hasPrefix("(") {
                if blanks <= 1 { word.append(letter.isWhitespace ? " " : letter) }
                if letter == ")" { close() }
            } else if letter == "/" || letter == "\\" {
                let next = String(letters.dropFirst(index + 1).prefix(while: \.isLetter))
                let isShort = !next.isEmpty && !word.isEmpty && word.allSatisfy(\.isLetter) && (word.count <= 2 || next == "ра")
                if isShort { word.append(letter) } else { close(with: "/") }
            } else if letter == ";" || letter == "," {
                close(with: letter == "," ? "," : "/")
            } else if letter.isWhitespace {
                close(with: letter.isNewline || blanks == 4 ? "\n" : nil)
            } else {
                if letter == "(" { close() }
                word.append(letter)
            }
        }
        close()
        return tokens
    }

    /// Splits an abbreviation from the week or room that is attached to it, as in «пр.чет» and «яз.12».
    private static func parted(_ word: String) -> [String] {
        guard let stop = word.dropLast().lastIndex(of: ".") else { return [word] }
        let front = String(word[...stop])
        let back = String(word[stop...].dropFirst())
        let letters = front.folded.filter(\.isLetter)
        guard letters.count > 1, front.allSatisfy({ $0.isLetter || $0 == "." || $0 == "-" }), !(roomWords + groupWords).contains(letters),
            !halls.contains(letters), isRoomNumber(back) || parityWords.contains(back.folded.filter(\.isLetter))
        else { return [word] }
        return [front, back]
    }

    /// Recognizes a token that has a meaning only after a subject: a group such as «фм2», or a surname on its own line.
    private static func markBehindSubject(at index: Int, in tokens: [String], separator: String, of piece: Part) -> Mark? {
        let token = tokens[index]
        let letters = String(token.prefix(while: \.isLowercase))
        if (2...3).contains(letters.count), token.count == letters.count + 1, token.last?.isNumber == true, !halls.contains(letters) {
            return .group(token)
        }
        let isAlone = tokens.dropFirst(index + 1).first.map { separators.contains($0) || isRoomNumber($0) } ?? true
        // «Проектная» may be the first word of a subject, and «Медицина» all of it.
        let isSubject = token.hasSuffix("ая") || token == "Медицина"
        return separator == "\n" && isAlone && piece.teachers.isEmpty && isSurname(token) && !isSubject ? .teacher(token) : nil
    }

    /// Returns the teachers, rooms, groups or weeks that begin at a token, and how many tokens they take.
    private static func marks(at index: Int, in tokens: [String], takesBareRooms: Bool) -> ([Mark], Int)? {
        guard tokens[index].hasPrefix("(") else {
            return mark(Array(tokens[index...].prefix(4)), takesBareRooms: takesBareRooms).map { ([$0], $1) }
        }
        var rest = Self.tokens(tokens[index].filter { $0 != "(" && $0 != ")" })[...]
        var marks: [Mark] = []
        while let token = rest.first {
            if let (found, length) = mark(Array(rest.prefix(4)), takesBareRooms: takesBareRooms) {
                marks.append(found)
                rest = rest.dropFirst(length)
            } else {
                guard separators.contains(token) || isSurname(token) else { return nil }
                if isSurname(token) { marks.append(.teacher(token)) }
                rest = rest.dropFirst()
            }
        }
        return marks.isEmpty ? nil : (marks, 1)
    }

    private static func mark(_ tokens: [String], takesBareRooms: Bool) -> (Mark, Int)? {
        if let length = teacherLength(tokens) { return (.teacher(tokens.prefix(length).joined(separator: " ")), length) }
        let token = tokens[0]
        let next = tokens.dropFirst().first ?? ""
        let word = token.folded.filter(\.isLetter)
        let nextWord = next.folded.filter(\.isLetter)
        let digits = String(token.prefix(while: \.isNumber))
        if let number = Int(digits), (1...8).contains(number) {
            let (counted, length) = word.isEmpty || word == "я" ? (nextWord, 2) : (word, 1)
            if groupWords.contains(counted) { return (.group("\(number) группа"), length) }
            if ["нед", "неделя"].contains(counted) { return (.weeks(.numbers([number])), length) }
        }
        if groupWords.contains(word), let number = Int(token.filter(\.isNumber)) ?? Int(next), (1...8).contains(number) {
            return (.group("\(number) группа"), token.contains(where: \.isNumber) ? 1 : 2)
        }
        if parityWords.contains(word), let mask = NamedWeeks.parity(word) {
            return (.weeks(.mask(mask)), nextWord.hasPrefix("нед") ? 2 : 1)
        }
        let glued = String(token.drop { !$0.isNumber })
        if roomWords.contains(token.prefix(while: \.isLetter).lowercased()) || token.hasPrefix("№") {
            if isRoomNumber(glued) { return (.room(glued), 1) }
            let number = tokens.dropFirst().prefix(next == "№" ? 2 : 1)
            if glued.isEmpty, let room = number.last.map({ $0.filter { $0 != "№" } }), isRoomNumber(room) {
                return (.room(room), number.count + 1)
            }
        }
        if isRoomNumber(token), ["каб", "кабинет"].contains(nextWord), !next.contains(where: \.isNumber),
            !tokens.dropFirst(2).prefix(1).contains(where: isRoomNumber)
        {
            return (.room(token), 2)
        }
        guard takesBareRooms else { return nil }
        if let length = halls.contains(word + nextWord) && !nextWord.isEmpty ? 2 : halls.contains(word) ? 1 : nil {
            let isNumbered = tokens.dropFirst(length).first.map { $0.count == 1 && Int($0) != nil } == true
            return (.room(tokens.prefix(length + (isNumbered ? 1 : 0)).joined(separator: " ")), length + (isNumbered ? 1 : 0))
        }
        let counts = ["кл", "класс", "ч", "час", "часа", "часть", "эт", "этаж"].contains(nextWord)
        return isRoomNumber(token) && !counts ? (.room(token), 1) : nil
    }

    /// Whether a token looks like a room number: `5`, `214а`, `2-15`, but not `3D`.
    private static func isRoomNumber(_ token: String) -> Bool {
        let rest = token.drop { $0.isNumber || $0 == "-" || $0 == "." }
        return token.first?.isNumber == true && token.count <= 5 && rest.count <= 1 && rest.allSatisfy { $0.isLetter && $0 != "D" }
    }

    private static func isName(_ token: String) -> Bool {
        token.count > 1 && token.first?.isUppercase == true && token.last?.isLowercase == true
            && token.allSatisfy { $0.isLetter || $0 == "-" }
    }

    private static func isSurname(_ token: String) -> Bool { isName(token) && surnameEndings.contains(where: token.hasSuffix) }

    private static func isInitials(_ token: String) -> Bool {
        let letters = token.split(separator: ".")
        return token.contains(".") && (1...2).contains(letters.count)
            && letters.allSatisfy { $0.count == 1 && $0.allSatisfy(\.isUppercase) }
    }

    /// How many tokens «Иванова А. П.», «А.П. Иванова» or «Иванова Анна Петровна» take.
    private static func teacherLength(_ tokens: [String]) -> Int? {
        let leading = tokens.prefix(while: isInitials).count
        if leading > 0 { return tokens.dropFirst(leading).first.map(isSurname) == true ? leading + 1 : nil }
        guard isName(tokens[0]) else { return nil }
        if tokens.count > 2, isName(tokens[1]), isName(tokens[2]), ["вна", "чна", "вич"].contains(where: tokens[2].hasSuffix) { return 3 }
        let initials = tokens.dropFirst().prefix(2).prefix(while: isInitials)
        guard !initials.isEmpty else { return nil }
        let isFollowed = tokens.dropFirst(initials.count + 1).first.map(isSurname) == true
        return isSurname(tokens[0]) || initials.joined().count(where: \.isLetter) == 2 && !isFollowed ? initials.count + 1 : nil
    }
}
