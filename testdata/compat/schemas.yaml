apiVersion: v1
items:
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/3SQwWqEMBRF/+WCu1RtCrMIuOjGr+jmIa8qk5iQPKVF/Pdi1DIMzDLh3XMPd8Wdf2EQSIamGyhKKnRLwb75wJHEx6+5rvUtcvDNIBJS8fFZ6LbQbT9KyT/kguVSOEmh22BJvn10J6Lzka/4MqbRT81yK3VZQyH5OXYMs2JHwyDDTVU9Y6sLWl1IqKwLg0O4etSFwlUGg7NuU8fpXjeRYxg8ZRaOZ6Qu37PgQnbmtCd4WmDWTWF01P8rp1F83KfLv+mF80OFUA+D3eXu0gGMfMyQn5tC6gZ2BDPN1m7bXwAAAP//LaLtcpwBAAA=
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: apl-operator
      apl.io/chart-version: 0.1.0
      apl.io/digest: sha256:3e0f6c2461647e6ce554deea3a41a37980a085f95601a44902341e3134dded6a
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fapl-operator&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-apl-operator-2dd46329d3d8ad30-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yOwWrEIBRF/+WCO0dTW2bxIItu/IpuxHmdhJooakJLyL+XzIylzPbx7jlnwxf/gJBcHXo/uFyLMJYvVz75fCkfS9eZc+YU+6HWVMTruzBWGHsdq+JvN6XAqnKpwtgUXP2MeRLGuhROPmZu83UsY5z79ayM6iBR4pI9gzYcaBBucNL6GasbVDck5K0VhHut/muFRDOB8HDt8v53uGY3MQj/Byvnx/+bMurluLiwcAFtu0TxA08ONC8h7PtvAAAA//8TkyvLKwEAAA==
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: edge-crds
      apl.io/chart-version: 4.2.1
      apl.io/digest: sha256:5ce5d762655f629850b0a34dbac1f078109f3e73a4f9ce03efd4fe0e3b0b8d00
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fedge-crds&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-edge-crds-bd1541e7110d83d3-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/6xWXXPayBL9L1PlN9YWwnivqMoDkJWQAsRA0NfefZgZjWFMj6RII4FI+b/fGgkI2MS5u5snG2m6+/Tp00fzDW1YhXooxXL9ga5xJvMb3WTRiv2WJYVk2X8LTdMfMpYmH9ZSpvlNp3+jmze6ueLylu2wSIHdSpbLG91MAcunJBM3uolT+I0mGTuGlzznSfyhfLjVbzXUQnlSZJSh3jekUqMeqpP37u5ep707Jr07pkStGi3qoQbv3Rla1ELHWqiHDtVeWs1JVS3GgqEeugwpWXaIuL/Vb9vqCYaC5SoAFzLJKQYer9RPFmMCLEK9Jww5ayGBd3OWAqc4R71uCwkef/+tt5DE2YrJ4eNyKTnwPZY8iR9ZRlks8Yqh3n80hS6Jn7hK/9JCXNTPv6G0AHhMgFM1HvtpmsjHjOUslnWPaZJzmWTqXR2RX5Km+rs79SfxCvUQOmZ/LAAWjGZM5qj3518tJJjMOM2v9Zcmire2pnfvX1ooTiK2YMCoTLIGbtY0O0yKWJ1TD5rR5s1svxYsl/X/NC1QD3U1gVRB0WB/uJ9w9PLSQjnLSt4IAsdxImui8qYG20mWxRi+ZPjpidMTKUMo8qZBhbIuolSkSG01ekK9+/vOSwvJKlVTHyc4GmDAMWWZYkPStKkgE2DZseSffyk8dM0EVkrZJit7aG+oPk1Cr722n5OVLdZaNOo/jCvjK9WNYuxPn7HlymDRLamgZThy1mE8k5OPtDzFVXY+5P2VHc/TyNpBnQfCNRm5QKtBGfIBhFYEY98pI38OlJ/Od6m15J95nxPd+Rp6U83m20/2sM8Db77B/jwlendNzEFFOgOg8TwN/Qn/zAci8Hb7cNGcpSOnpJZbRRYArewHe5Sr5yt76MTEMnjgbVXM7/bQ0Zg/aPAJg2PhPkdDe/XU5FHnq9Af5Nibrme60Sbx7EocFJHlxqFv8/Gwz4kHBfbabbKwH+yP/fNcKfHMOFyc43m35+a9MDehBRr2jCLwdjMqjG3oOxr23L2qHwozp/qy4e+E2Wxj34FwaD/YZs6pcLekM00jy6jYwonG/eRw9j2uDu8vYuv3F5hpZ15hrxvbfLuyRTslmx0QEWlY1f74x1n/Tb7IMmOFm1V9Ho1gW/MxdPbRyEmJoNweaWe9KH4GbWLtZkTfpUFnc+QfSOxKlcernAEZRWvmT2r+F174mXTmMyrcfeh1tRrXpguRcCsbtNXT7Nj7wGjqDIwTHwJk4EWwHLk5MacQdByIRrW+fj/j92z2ZkWF2b2cF2ih165n0+zTtbiT1l716gD13ZQKd3PorQi8NtjwhpPX+lecNGff5/b9/uMp0DhMA335Ts/XsDvb17r8Ue8KW+h1m/0wcz7Td23amQPdwOwwqzK03BnpOIfZ7crAmw8Db7cmYgqUO9EbjQizIMLQgsYf9sc6zsiBkCsO7OexPodQQHHwkP24M9WogCLsTN5qTrj3keVWRJi5q/xNhGnQHpTEgufTDgi3iDxN8UTszTSP/Kl29IAvlvGsPMZfnHF74En1ddizH+3+T3f+570NShrPfj5vYbYjy9gHupnXO3w5t3MNlYFIIejM+N/xjtDrrgOxa3zoVb+BMEpiuWvC7TceoTx0qXzHgufgu77/T8/940o+8/5X5ossswp1V5u1B66rOLfg4aC9Weg7z8p3lI9c2cWUxHMIdbc6+aUA2eiovxsfsJ7V3k5Oc+uv7JH26fD3qFce6EYRCoj/heZ5ZE23/3j2I/isfOe7pgfraDQHKu7rOfuQb8dfIPpUzV7tmbMOLXU/gFLt2fKtln7wnbmm4zYojws6k1/tW0CEyYnV+PGrWXKiG3nomYXCdG3P/+aunjR23NnLe8i0jJS2rur36t2lIPoclrqbK18hHfsQZ2+ocEUdxyfKawX2us0c4kl55JlWF7k0ou+ACrP2pGvzCXynCvxNvT/YnwP5Kc5mjoca/BWO8zlyahlVdMVDsNfVQi+q74/20JEqnvjNvWCyqPdrzazTfunTL8v9dHHxvTvtwztY83+j1WauA2MYa5/Qy8v/AgAA///L9XSFhA4AAA==
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: edge-router
      apl.io/chart-version: 4.2.1
      apl.io/digest: sha256:1a4667aaed6c99bc37b55c3495970dc304091c783641df887e43a8ce07b84d61
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fedge-router&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-edge-router-2d47d1e4ba7618f5-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yRTWvcMBCG/8sLe1NtrZdsQbCHQlnooaXQY9vD1JmsRfRVaeQmBP/3Ins3LTmZMe8888zoBY/8DINEMp3GibKU3XC+kPAUa+EfVevhmDnF0ySSyu7wYTecW8JKx0/kk+NOuMhuOCdH8hCz3w1nSu7dGPNr+2yLjeE0H7uh01AoseaRYV7Q0DBY4abv32L7G7S/IaFWVxhstv2rKxRuk2BwnbWoLddmBfIMg/8bZs7X/NC97/btD7nKpcWp3tu1zwbhPJODOWit4Ky3sibGGIpksqGVd1phttGR2BgKzF7rRcHFy0cOthElV14UrKdL01i/5c220dnx+d9K5maVOTk7UoE5tGK7X9kO+LtyufqkCoO91h4Knn3M7WmHu+Nni2VR+MO/phgfW5Sf2Cf5Qp5LohX1/afCA1lXM39dNWDw6RK2k4v1HKt84zGG+3W5xivjxJ5gQnVuWf4GAAD//zbIPC1LAgAA
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: gatehouse
      apl.io/chart-version: 2.7.1
      apl.io/digest: sha256:15b55fc8a9a57f226f61214180b0a4a99502f371329f58f4187d06d71fa49c48
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fgatehouse&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-gatehouse-4c0daacf21d0f0c2-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1ySQavbQAyE/0oR+OYXJy6E1pDDo5BSSttAr72oa8VZ3np3kWQ3ach/L7LjQHOVRzOfZn2FN7pAAxn1tHMnZJWi3r/RZcTwa1iv6y1TTruTapbi/WtR74t633ld0Rn7HGilJFrU+xxQj4n7ot5jDi8uMS3roxef4m7crurVGkqQNLAjaK5g1tDAZN5U1bNttZhWiyWUEyg0MKNWMyiUsMRAA/egWzmLLChiT9DAQz0S38Xb1WaCGjEMJKZFdiev5HRg2xHF2GJI0cJxsPArUMTfgVpolAcqgc5e1MfuJzkmhSYOITxPDyjyJ3H71eo2gfGlePTdFJozxTbFYG8RE5TQ47mnPvHlJafg3Tyn0Ts18BIER8P7uF6/29itvsduKjUPIRyWlS/H70kPTEJRp5ZyEq+J7du0If83PjdUCfFIDCUodg/aHs/fJqLlQGv1x0jMvqVllq1ZUYrzCz8VJf6vQX/47O0CTYwdfQoo8gjJqX2NMSnambK4MuXgHZqjS0NUaDY3m86/kj3b7VaCuBP1eLe6/QsAAP//KdD00toCAAA=
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: keyval
      apl.io/chart-version: 6.1.0
      apl.io/digest: sha256:b9b5898a899cb84437bfeb6d6e5d6e5de7287e82d3c4defcb75b1c25c0d87f8a
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fkeyval&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-keyval-2fb38d36465b1b01-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yQTW7DIBSE7zKSd9ROnTatkCK1G1+g226Q82KjgqE8cBNFvnuFHac/S9Dwzcdc8EFnSHgV+33bqxC5qBurtKHwnjabehfIu30fo+di+1rUTVE3nY4lnZT1hspIHIu68UbFowu2qBvlzV3rAq3PR83aDftxV9blBgLsUmgJ8oKMhsQMl1X1H1ut0GpFQsyikFhUq0UUAmsNJK5Fk1hCuWhQliBxS48UruFt+TBLjcok4pw9BmchMbhA3pxffgtBQFvV3dxZRxfyevMt/5XPZT9+UXW3tkngM1GaMepwCMQMiXydK3WrGPI+H5alstUkwDb6+UXKA1xAJ81RD90btYFiBuRxmL9cOCynxBSuP8/w3vEac3mWx+cngWgYMoZEU65oe7IKckjGTNN3AAAA//9Hj7fiGwIAAA==
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: mailer
      apl.io/chart-version: 3.4.0
      apl.io/digest: sha256:b18ca47c1225770b93817b85136ef6f494fb5cba5fd7968d63c2bd2d129311e4
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fmailer&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-mailer-36508d2050973eeb-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/7xWXW/bOhL9K4Swj5Zlq0lTE+hDtyiC3U2bounb6qIYk2OJMEWyJOWPG/i/X5CUYstxmuI+3JfEHA6pw/k4Zx6zNe4zmrWgoEaeTTKm1UrUGc1wx2THkVaKkJw8gjGUtCBkEf6gnRCL4LSiRHhHNiA7dKTRkhMgBpzbassPp2eNxY3AbdH/zxmwBo+3gCIfjJGCgRdaPaAneqscEX50ybITkhdGGJRCoRuD6B8xgNnqTnLCGlA1xn2juRtD0lKwfVGDx0Z3Dv/WdQ6ZRe9GcQIjc23Qgte2OF1MiAHfULJu3XQDnfRTr9eoJsR2EilJd+UKWuT5GvengIg2qBxR2jdC1YdKhSNPn+3PN8D1FnneY58Qhxu0wu8pqTK9WlXZ8Uq9QWsFR0fAIklZwZCzbPJUD/T/jxkYk9GMa+aKrViLbJJ53PmMZkLVFl2CAEppH1OX1oRY3Xm0U9xBayROPTpfQOebvLOSksZ7Q4tomAJj6NzUbdiUyc6FU1IzkEWAvtqH61DBUiKnxNsOg6HRzg9fyuOKkgBxCkaOvplcSB/3olISlih70MZM190SrUKPbip0YcD6XK/SXZWyGCvSUTIPC6c7y/qYS9GKJwTMdJRcz2ZtWrbYarun5HpefhbBZPFnh+7c/cx7Xr4L3s5rC3XqOybBOUqWUrN1btGDUMHsxJ9IyXx2KyqVHSZDipDXmKewF/E3s9wd0/V4+LV3+n30h85rx0AKVdOLOWhh9+0YoFk0CXU0lZVKbBKPG6t3+3yp+T5P+N+UMQAO7QZtHvvAhTJdgXRYZWGvc5ivtN2C5cjzBoGjjT4RQlYp0UKNXzspH0ZdGBqIEiPBr7Rtc9NJ2bdWLfUSZKVa9FYwd+lhr+W5yuYJ3W8mej57KdNoN4LhC/0jNfAlSFDsvItSJI3VXjMtKdmUr53wjdXeB4aosnKW0OPOo1Ugv1tYrQT7GrmQkrvQeZXyzEQcVVaWZVlllDDNsQh/cucaWpaV8loGVnvCnBNcrZB5Sr7oB9Yg7yQmZGvcU8KRB3ZHnmwDJVLy6WcXPhmMkWspCfU4KtYT4UnCcVKmljXCI/OdDQzoQXGQWmGlArlcrlzcCeeFqlPVJF0bbn6+/7WXs/+FV0SffFC4UYW3sEsZzk0fTJByjXuXS9tVqoXd56EA3lyV85ub8l2lDFonnEfVF8IzrKlZytDrRvMPZ3VirG7RN9gl+tLWhxwv5mVfo+N9xywYPG2g14q9fEZT5fXbl2u9vD7zfnv1eUxSehkbvvAoMTTh/iSTNSp/OQjrwNGhVFlgo6BlKr1vjP/sBc+I+cIrnr3jnJ7P3wISrR840SJDsQmkNEgRx1XQ9bRpEPx/lEe7AUnJmyZYPbaBmJ4Qu65twUaBfnwk/0ryNA0M5gwwJIdDcWI3mpPDIbydaSmRhQaK/GHrI4Y83+JyKmNZvaeL2WJ23JG6nkrcoHwv1EqnYG+eTibi/Hh/d/fp4/f7bz/++3D/5cfd/e3DEIu+Qatsj27MI3dHXQ3CFXU8TUIcWz2EuhZh9MAuZ6i8TW0/UtnfS+kJB5/Q6u0vM1peKIMT4vaoQlv1ZzjsA57rlDEFfWESIjgli9nsZr5YlNdXN1ezxaKsVJKV6MJ1C0LFlz8bRKJcfcNaOB++HpfumZc8jeQgYmcSMMwpqZ1gKaTw+0r9gyNZnE2+jIT2Nya1Xncvjmlejie6Y/5eOxn7KHJ1ArQVkjOwPPfSpYnqBXI9Z9+Bbq9nt+OyeIjmq9ntvwOb/XH4KwAA//+CEt1SOQ0AAA==
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/digest: sha256:8e19fb44efeb8d6c6ef458e05ed46b4f020d88c57b61ee5915598f917820f23a
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: managed
    labels:
      apl.io/schemas: managed
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-managed-7fdfda5f50a433ae-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yRy4rjMBBFfyUUeDNobNmBMAiyyMaryW6Ws1HblVhEr9bDdBP0703ZcfqBF8b43lNHpTvc8B0EeJmm4zDJkGLV9V551Mpi/J857w4BvTtOKflY7U9V11ddf1WpxjdpvMY6YUxU0jJdXDBV10uvfw8u4FafVVTOHudD3dUcGESXw4Ag7kBoELDARdP8xDYbtNmQwBZXELDaNk9XYLBNAgGPWYWtOZplpUE66pfCjOGRb+t2dZulzhgpPzibgtMaA30pI69UX97xu+VLVnpsPvPiSdPu+hdn1FS0F0f2bjxZ65JMylmaU8h73UhcV/KaMaZVwWdy49wAA4PGBbqstvtzVlBKYTDiRWa9hr0b/6GhjZEnMEjKoMvprGxOxD7wwsCHbJfV3xA9iJYziMOEY9bU4rv97hc9QHT6YSQIm7Uu5SMAAP//gVduFiwCAAA=
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: pipelines
      apl.io/chart-version: 1.12.0
      apl.io/digest: sha256:7328bdf813e37d965cfbf56730d8825cfeaea8f8c23cd682c49bea9c823289e1
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fpipelines&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-pipelines-4207a0b571d58783-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yOwWrEIBRF/+WCO6vBgVkIWXTjT7RdPMJrE6pR1GRahvx7SUw2XT6475zzxDf/wiJRHfthpFyLMC7T433pOnPPnGI/1pqKuL0K44RxX1NV/EMheVaVSxXGJU/1M+YgjKPkX4aY+XpfpzLFuV/vyqgOEiUueWDYJ3Y0LA641fo/Vl9QfSEhj0pYtE6d6QGJywGL07LJttgtMwWGRZuunM9lp25Hzkp+4dJyWlqBffuQqBz2gHZuEmUYORDsvHi/bX8BAAD//2ObOLM2AQAA
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: raw
      apl.io/chart-version: 0.3.0
      apl.io/digest: sha256:0122cb3e55ccc588dfb1b7f761792d92bbb3a665cc8ed93d2d0d9bb2b302e56e
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fraw&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-raw-513dfbc6e8a19aca-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/4xVTY/iRhD9LyVx62mMGSY7ljjsrsIqUpJDEuUy4dDYhWlNfzjdZcIE+b9H1Y0Nw2qVvdmmPl69eq84wyu+QQWdosO6PqhAcVZuCA1apPD2V18U5VPAzq8PRF2cLT/Oys2s3LSaJJ6U7QxKwkizctMZRXsf7KzcqM481D7gmH7UUXu3Pj7JUhYgIPo+1AjVGbg0VJCKV/P5fdn5WHQ+lgSRsEIFGe18wgoCxk5QwaXXIHIc93LKIlRwm3DEcIlflLKQS/6kTI+R41WLLiWiUzuDDVQUehwEKIOBtGu/+o0R1Ki5KlQv0OBe9YZgy987VPSTIwxHZaCC5QEEEFoeMLeLvbUq8DJgYNjeGKzJhwQltKniw8M/uJNGR0K3rp6LZ2bz4cH4Vho8ollrt/fcD90Rqhd+OBEGp8zPaoeG+wzpW1CfvdvrlrsJ0Fa10zqiJp9gTETNr1gEkEpJQ5rJ6FpFqBb8kpeaRjHaakpPdddDBauisCDAos2VV4vyF51L/N1jvA1d3IWWqycOTbGEjtK2ztCoN+67EmDV6dNbonC1fPrwQ/G8KItiEBDroLo0lL5hvYjcltCpvFrdQFVw9db4HYecofFWaZZEbfpIGKTxtTIjS79hqyMlaOk9vtMrCDAT0YMA7dqAMavJOU+K8V+2UBsV469ZkyCuQtorE1HAwSdeeIdk0gMPRWyBrySZxj2gVVC53hgBDXboGnS1ZmJeJu3n/Fvdl3KZLFl71+jMbo6SY4tBTOnZEe9sIz/Ix7v0FDWlM2+dD/TnxVeTLSKIM9QHbRpumbfF5g7JdVf9y8tvw3bYCoj9Lhv/dqxv47q6GU+MIj1OAPgo+AY/jka/XJY5q17XkeF4vh3Pi6IY0j7/xygjkGySQj4+ygUL7hWDQ/NHUHU6G6B68vDeNO8ke/DOh9Gy+bKQtuh7ShbJIvYGwyiolzP4jl/5XsCPJ83iGbZ3wrhZ5beVcKXs6olJ1KC6Tr72O56HMErt57W3nXd5abnq9zA19h+ZWi7yte4YD5+3/P8Q9b+YDsgXDVn+qsXPV+fkqe5P0eVQ/J6TH4svn+Ceie0w/BcAAP//rcuX5fwGAAA=
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: telemetry
      apl.io/chart-version: 12.0.3
      apl.io/digest: sha256:209102962b2671b94274172d71c4c93d38fc49393838f6a33d0fac276a5023b3
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Ftelemetry&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-telemetry-cd673123f6a0d29b-1
    namespace: apl-charts
- apiVersion: v1
  binaryData:
    part: H4sIAAAAAAAC/1yQzW6rMBCF3+VI7LhAfK8iXUtZdEMfou1i4kzAirGRbdKfiHevhkCkdumZw3c+5oYLf0JjpNwfTE8xp0K17/ZiX6emUfvIYzj0OY+p+PtUqLZQbWdzxR80jI6rzCkXqh0d5XOIQ6FaGt0fEyJvn19tssEfrvtKVQ1KpDBFw9A3CBoaC1zX9W9svUHrDYly0YTGXbQWTZTYSqCx1szlPSI1ngaGxpq9clyjTfW/2suE3MRJknag7mGWbA5RLrNM00+1UzCP9kwdNFT1bye11neR04Ij70OmbIOX51yCPR0dn6BznLhEH1JO0C9vcwlHR3ZrLPLorKEEvZPH/WDrLjFF0wv9ATuTSyyrHOLqbxyJAuTc9kv+ftc8W8ySMj0PBO0n5+b5OwAA//8B3D/i/gEAAA==
  kind: ConfigMap
  metadata:
    annotations:
      apl.io/chart: wiki
      apl.io/chart-version: 0.9.6
      apl.io/digest: sha256:7c44e7ce4133dfcdc427fafa9d0f5a5324b5733da47a864b2d82cd017e2dfd60
      apl.io/format: "1"
      apl.io/part: 1/1
      apl.io/schema-key: "path=charts%2Fwiki&repo=https%3A%2F%2Fgit.example.test%2Fplatform%2Fapl-core&revision=v6.2.0"
    labels:
      apl.io/schemas: chart
      app.kubernetes.io/managed-by: kubectl-apl
    name: apl-schemas-wiki-2b1053b354c1dd44-1
    namespace: apl-charts
kind: List
