import Kernel

/// What one word of a name looks like when it stands alone.
enum NameWord {
    case given
    /// It ends as hardly any given name does: «Тестова», «Шевченко».
    case surname
    /// It ends like «Пробина», but also like «Мадина».
    case ratherSurname
    case unknown

    init(_ word: String) {
        let folded: String = word.folded
        func ends(_ ending: String) -> Bool {
            folded.utf8.count > ending.utf8.count + 2 && folded.utf8.reversed().starts(with: ending.utf8.reversed())
        }
        let isInitials: Bool = folded.utf8.contains(46) && folded.split(separator: ".").allSatisfy { $0.count == 1 }
        if isInitials || Self.givenNames.contains(folded) {
            self = .given
        } else if Self.endings.contains(where: ends) {
            self = .surname
        } else {
            self = Self.sharedEndings.contains(where: ends) ? .ratherSurname : .unknown
        }
    }

    /// Whether a word in «-ич» is made of a common given name, as «Петрович» is and «Станкевич» is not.
    static func isCommonPatronymic(_ word: String) -> Bool {
        let folded: String = word.folded
        let stem = String(folded.dropLast(4))
        return !folded.hasSuffix("вич") || ["льв", "павл", "михайл", "яковл"].contains(stem)
            || [stem, stem + "й", stem + "ь", stem.dropLast() + "ий"].contains(where: givenNames.contains)
    }

    private static let endings: [String] = [
        "ов", "ев", "ова", "ева", "ский", "ская", "цкий", "цкая", "енко", "чук", "юк", "ых", "швили", "дзе", "вич",
        "ov", "ev", "ova", "eva", "enko", "sky", "skaya",
    ]
    private static let sharedEndings: [String] = ["ин", "ина", "ын", "ына", "ян", "ая", "ый", "ко", "их"]

    /// Given names that are common in Russian schools, and rarer ones that end like surnames.
    private static let givenNames: Set<String> = Set(
        """
        агата аглая агния ада аделина аделя аида айгуль айлин айша аксинья алевтина александра алена алеся алина алиса
        алия алла алсу альбина альфия амалия амелия амина анастасия ангелина анжела анжелика анна антонина анфиса аня
        ариана арина ася валентина валерия варвара василина василиса венера вера вероника вика виктория виолетта
        виталина влада владислава галина гузель гульнара дарина дарья даша диана диляра дина динара ева евангелина
        евгения евдокия екатерина елена елизавета есения жанна жасмин женевьева залина зарема зарина зинаида злата зоя
        зульфия инга инна ирина камила камилла карина каролина катерина катя кира клавдия кристина ксения лада лариса
        лейла лена лиана лидия лиза лилия любовь людмила мадина майя малика маргарита марианна марина мария марта марьям
        марьяна маша мелания мила милана милена мирослава надежда настя наталия наталья наташа нелли ника нина оксана
        олеся ольга оля патимат полина раиса регина римма роза сабина самира сафия светлана серафима снежана соня софия
        софья стефания таисия тамара таня татьяна ульяна фаина фатима эвелина элина элла эльвира эльмира эмилия эмма
        юлиана юлия юля яна янина ярослава ясмина
        адам азамат айдар айрат алан александр алексей альберт амин амир анатолий андрей антон аркадий армен арсен
        арсений артем артемий артур ахмед богдан борис вадим валентин валерий ваня василий вениамин виктор виталий
        владимир владислав всеволод вячеслав геннадий георгий герман глеб гордей григорий давид дамир даниил данил
        данила даниэль демид демьян денис дима дмитрий евгений егор елисей ефим женя захар ибрагим иван игнат игорь
        ильдар илья иосиф камиль карим кирилл коля константин лев леонид лука лукьян магомед макар максим марат марк
        мартин матвей мирон мирослав михаил миша мурад мурат мухаммад назар наиль никита николай олег павел петр петя
        платон прохор равиль рамиль расул ренат ринат роберт родион роман ростислав руслан рустам савва савелий саид
        саша святослав семен сергей станислав степан тарас тигран тимофей тимур тихон федор филипп шамиль эдуард эльдар
        эмиль эмин эрик юрий яков ярослав
        """.split(whereSeparator: \.isWhitespace).map(String.init))
}
